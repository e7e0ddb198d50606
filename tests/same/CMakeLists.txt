set_directory_properties(PROPERTIES LABELS sim)

# One script gives the same cluster in every run, also beside other programs.
add_executable(same_reader reader.cpp)
target_link_libraries(same_reader PRIVATE clusapi clus_options Threads::Threads)
target_compile_options(same_reader PRIVATE ${test_options})

clus_test(same_tests SOURCES ../child.cpp script_test.cpp USES cluster_fixture)
set_target_properties(same_tests PROPERTIES UNITY_BUILD OFF)
add_dependencies(same_tests same_reader)
if(WIN32)  # it lies beside the program
  target_compile_definitions(same_tests PRIVATE CLUS_SAME_READER="same_reader.exe")
else()
  target_compile_definitions(same_tests PRIVATE CLUS_SAME_READER="$<TARGET_FILE:same_reader>")
endif()

set_tests_properties(same_tests PROPERTIES ENVIRONMENT GTEST_FILTER=-*twenty_runs*)
add_test(NAME same_tests.twenty_runs COMMAND same_tests --gtest_filter=*twenty_runs*)
set_tests_properties(same_tests.twenty_runs PROPERTIES LABELS long TIMEOUT 1800)
if(IS_DIRECTORY /dev/shm AND NOT WIN32)
  set_property(TEST same_tests same_tests.twenty_runs APPEND PROPERTY ENVIRONMENT TMPDIR=/dev/shm)
endif()
