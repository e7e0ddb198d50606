# The Python package in an installation. Python itself is not built with sanitizers.
if(NOT clus_installed)
  return()
endif()

function(python_test name file)
  if(Python3_Interpreter_FOUND)
    add_test(NAME ${name} COMMAND ${clus_installed} ${Python3_EXECUTABLE} ${PROJECT_SOURCE_DIR}/tests/case_limit.py
      ${CMAKE_CURRENT_SOURCE_DIR}/${file})
    set_tests_properties(${name} PROPERTIES TIMEOUT ${clus_timeout_of_cases}
      ENVIRONMENT "PYTHONDONTWRITEBYTECODE=1;CLUS_HELPERS=$<TARGET_FILE_DIR:clusapi>")
  else()
    add_test(NAME ${name} COMMAND ${CMAKE_COMMAND} -E echo "skipped: there is no Python 3.9 or newer")
    set_tests_properties(${name} PROPERTIES SKIP_REGULAR_EXPRESSION "^skipped")
  endif()
  set_tests_properties(${name} PROPERTIES LABELS "native-only;no-sanitizer")
endfunction()

python_test(python_test clusapi_test.py)
python_test(python_test.constants constants_test.py)
if(TARGET clusctl)
  foreach(module accidents aged_folder children computers creation faults one_copy past_results power properties
          pytest_plugin setup testing)
    python_test(python_test.${module} ${module}_test.py)
  endforeach()
  python_test(python_test.correct_programs correct_programs_test.py)
  python_test(python_test.strict strict_test.py)
  python_test(python_test.refusals "refusals_test.py;Quick")
  python_test(python_test.slow_refusals "refusals_test.py;Slow")
  set_property(TEST python_test.slow_refusals APPEND PROPERTY LABELS long)
  python_test(python_test.time_and_calls time_and_calls_test.py)
  python_test(python_test.boundaries boundaries_test.py)
  python_test(python_test.deleted_objects deleted_objects_test.py)
  python_test(python_test.abilities ../fixtures/abilities_test.py)
  python_test(fixtures.list ../fixtures/list_test.py)
  python_test(docs.computers ../docs/computers_test.py)
endif()
# The first is the package's smoke test. The others test the library's own rules.
clus_front_end_tests(python_test.testing
  python_test.aged_folder python_test.boundaries python_test.computers python_test.creation python_test.deleted_objects
  python_test.past_results python_test.refusals python_test.setup)
