# Every function at once, from threads and processes, with whatever arguments. A few seconds here; scripts/stress takes as
# long as it is told.
set_directory_properties(PROPERTIES LABELS long)
find_program(AWK NAMES mawk gawk awk REQUIRED)
set(list ${CMAKE_CURRENT_BINARY_DIR}/calls.inc)
add_custom_command(OUTPUT ${list}
  COMMAND ${AWK} -f ${CMAKE_CURRENT_SOURCE_DIR}/calls.awk ${PROJECT_SOURCE_DIR}/tests/data/exports.tsv > ${list}
  DEPENDS calls.awk ${PROJECT_SOURCE_DIR}/tests/data/exports.tsv VERBATIM)

add_executable(api_stress arguments.cpp calls.cpp pool.cpp stress.cpp ../child.cpp ${list})
target_include_directories(api_stress PRIVATE ${CMAKE_CURRENT_BINARY_DIR})
target_link_libraries(api_stress PRIVATE clusapi clus_options lifecycle_measure deps::sqlite Threads::Threads)
target_compile_options(api_stress PRIVATE ${test_options})
add_test(NAME stress.every_function_bears_whatever_it_is_given COMMAND api_stress stress_state 5)
add_test(NAME stress.the_trace_bears_whatever_a_function_is_given COMMAND api_stress traced_state 2)
set_tests_properties(stress.the_trace_bears_whatever_a_function_is_given PROPERTIES ENVIRONMENT CLUSAPI_TRACE=no/such/folder)
