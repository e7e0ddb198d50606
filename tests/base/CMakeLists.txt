set(sources ../child.cpp cause_test.cpp crc32_test.cpp following_clock_test.cpp format_test.cpp guid_test.cpp ip_address_test.cpp log_test.cpp
  error_names_test.cpp sleep_test.cpp sync_test.cpp text_test.cpp)
if(WIN32)
  list(APPEND sources windows_path_test.cpp)
else()
  list(APPEND sources spawn_test.cpp)
endif()
clus_test(base_tests SOURCES ${sources} USES clus_base)

if(Python3_FOUND)
  add_test(NAME fold_table_is_what_its_script_writes
    COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/../../scripts/make-fold-table --check)
  add_test(NAME invisible_table_is_what_its_script_writes
    COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/../../scripts/make-invisible-table --check)
  set_tests_properties(fold_table_is_what_its_script_writes invisible_table_is_what_its_script_writes PROPERTIES SKIP_RETURN_CODE 77)
endif()
