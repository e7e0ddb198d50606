# What the releases have recorded in tests/data. scripts/test-stages.sh runs the rest; see README.md.
if(Python3_Interpreter_FOUND AND clus_installed)
  add_test(NAME released.records
    COMMAND ${clus_installed} ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/released_test.py
            Names Files Outcomes Excuses)
  set_tests_properties(released.records PROPERTIES LABELS no-sanitizer)
endif()
clus_front_end_tests()
