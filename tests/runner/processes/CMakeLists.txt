clus_test(runner_processes_tests
  SOURCES application_test.cpp failed_stop_test.cpp ground.cpp lost_runner_test.cpp output_test.cpp script_test.cpp
          service_test.cpp
  USES clus_model_cluster clus_runner_core clus_runner_processes)

add_executable(unit_driver unit_driver.cpp)
target_link_libraries(unit_driver PRIVATE clus_runner_processes)
target_compile_options(unit_driver PRIVATE -O0)

add_test(NAME site.generic_service COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/service_test.py)
set_tests_properties(site.generic_service PROPERTIES
  ENVIRONMENT CLUSAPI_BIN=$<TARGET_FILE_DIR:unit_driver> LABELS "long;no-sanitizer" SKIP_RETURN_CODE 77)
