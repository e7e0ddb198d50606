# The Python package with the built library. Python itself is not built with sanitizers.
find_package(Python3 3.9 COMPONENTS Interpreter)

function(python_test name file)
  if(Python3_Interpreter_FOUND)
    add_test(NAME ${name} COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/${file})
    set_tests_properties(${name} PROPERTIES
      ENVIRONMENT "PYTHONPATH=${PROJECT_SOURCE_DIR}/python;PYTHONDONTWRITEBYTECODE=1;CLUSAPI_LIBRARY=$<TARGET_FILE:clusapi>")
  else()
    add_test(NAME ${name} COMMAND ${CMAKE_COMMAND} -E echo "skipped: there is no Python 3.9 or newer")
    set_tests_properties(${name} PROPERTIES SKIP_REGULAR_EXPRESSION "^skipped")
  endif()
  set_tests_properties(${name} PROPERTIES LABELS "native-only;no-sanitizer")
endfunction()

python_test(python_test clusapi_test.py)
python_test(python_test.constants constants_test.py)
if(TARGET clusctl)
  foreach(module computers faults properties pytest_plugin testing)
    python_test(python_test.${module} ${module}_test.py)
  endforeach()
  python_test(docs.computers ../docs/computers_test.py)
endif()
