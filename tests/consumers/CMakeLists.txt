# Programs of others, which come to the library by an installed copy or build it with themselves.
set_directory_properties(PROPERTIES LABELS install)
foreach(way pkg_config find_package fetch_content plain_cmake ctest_example pytest_example agents_example suite_example)
  add_test(NAME consumers.${way}
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/consume.sh ${way} ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR} ${CLUSAPI_CCACHE})
  set_tests_properties(consumers.${way} PROPERTIES LABELS "native-only;no-sanitizer" SKIP_RETURN_CODE 77)
endforeach()
# How the project configures in the surroundings of others. A mock compiler stands in, so nothing is built again.
if(Python3_Interpreter_FOUND)
  set(configure Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/configure_test.py)
  add_test(NAME consumers.configure COMMAND ${configure} Readme)
  add_test(NAME consumers.surroundings COMMAND ${configure} Parts Search Parent OwnToolchain OurToolchain)
  set_tests_properties(consumers.configure PROPERTIES LABELS "native-only;no-sanitizer")
  set_tests_properties(consumers.surroundings PROPERTIES LABELS "long;native-only;no-sanitizer" TIMEOUT 7200)
endif()
# They may run in the background of other tests.
set_tests_properties(consumers.fetch_content consumers.plain_cmake consumers.suite_example PROPERTIES
  LABELS "long;native-only;no-sanitizer" TIMEOUT 7200)
# They compile the whole library.
set_tests_properties(consumers.fetch_content consumers.plain_cmake PROPERTIES PROCESSORS 2 COST 300)
