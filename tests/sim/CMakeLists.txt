set_directory_properties(PROPERTIES LABELS sim)

# The simulator is a program of its own: a failing seed is played again with a trace. A million seeds:
#   build/linux/bin/cluster_sim --seeds 1000000
add_executable(cluster_sim caller.cpp forming.cpp frames.cpp groups.cpp main.cpp referee.cpp reports.cpp rows.cpp run.cpp
  runners.cpp member_rules.cpp members.cpp world.cpp)
target_include_directories(cluster_sim PRIVATE ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(cluster_sim PRIVATE clus_options clus_setup clus_model clus_store Threads::Threads)

set(long_timeout 7200)  # the long ones may run in the background of other tests
set(seeds 300)
if(CMAKE_CXX_FLAGS MATCHES "sanitize")   # which takes fifteen times as long
  set(seeds 100)
endif()
add_test(NAME sim.every_seed_keeps_the_rules COMMAND cluster_sim --seeds ${seeds})
add_test(NAME sim.every_seed_of_groups_keeps_the_rules COMMAND cluster_sim --world groups --seeds ${seeds})
add_test(NAME sim.every_seed_of_reports_keeps_the_rules COMMAND cluster_sim --world reports --seeds ${seeds})
add_test(NAME sim.every_seed_of_members_keeps_the_rules COMMAND cluster_sim --world members --seeds ${seeds})
add_test(NAME sim.twenty_thousand_seeds_of_members_keep_the_rules
  COMMAND cluster_sim --world members --seeds 20000 --first 301)
add_test(NAME sim.a_hundred_thousand_seeds_keep_the_rules COMMAND cluster_sim --seeds 100000 --first 301)
add_test(NAME sim.twenty_thousand_seeds_of_groups_keep_the_rules
  COMMAND cluster_sim --world groups --seeds 20000 --first 301)
add_test(NAME sim.twenty_thousand_seeds_of_reports_keep_the_rules
  COMMAND cluster_sim --world reports --seeds 20000 --first 301)
set_tests_properties(sim.a_hundred_thousand_seeds_keep_the_rules sim.twenty_thousand_seeds_of_groups_keep_the_rules
  sim.twenty_thousand_seeds_of_reports_keep_the_rules sim.twenty_thousand_seeds_of_members_keep_the_rules PROPERTIES
  LABELS "long;no-sanitizer;native-only" TIMEOUT ${long_timeout} PROCESSORS 2)

if(TARGET clus_runner_core)
  target_sources(cluster_sim PRIVATE shifts.cpp)
  set_source_files_properties(shifts.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
  target_link_libraries(cluster_sim PRIVATE clus_runner_core)
  add_test(NAME sim.every_seed_of_shifts_keeps_the_rules COMMAND cluster_sim --world shifts --seeds ${seeds})
  add_test(NAME sim.twenty_thousand_seeds_of_shifts_keep_the_rules
    COMMAND cluster_sim --world shifts --seeds 20000 --first 301)
  add_test(NAME sim.every_named_fault_of_shifts_is_caught
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/faults.sh ${PROJECT_SOURCE_DIR} ${CMAKE_CURRENT_BINARY_DIR}/faults_of_shifts shifts 20000)
  set_tests_properties(sim.twenty_thousand_seeds_of_shifts_keep_the_rules sim.every_named_fault_of_shifts_is_caught
    PROPERTIES LABELS "long;no-sanitizer;native-only" TIMEOUT ${long_timeout} PROCESSORS 2)
endif()

if(NOT WIN32)
  add_test(NAME sim.every_named_fault_has_its_place
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/faults.sh ${PROJECT_SOURCE_DIR} ${CMAKE_CURRENT_BINARY_DIR}/places places)
endif()
if(NOT CMAKE_CROSSCOMPILING)
  add_test(NAME sim.every_named_fault_is_caught
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/faults.sh ${PROJECT_SOURCE_DIR} ${CMAKE_CURRENT_BINARY_DIR}/faults)
  add_test(NAME sim.every_named_fault_of_failover_is_caught
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/faults.sh ${PROJECT_SOURCE_DIR} ${CMAKE_CURRENT_BINARY_DIR}/faults_of_failover reports)
  add_test(NAME sim.every_named_fault_of_members_is_caught
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/faults.sh ${PROJECT_SOURCE_DIR} ${CMAKE_CURRENT_BINARY_DIR}/faults_of_members members)
  set_tests_properties(sim.every_named_fault_is_caught sim.every_named_fault_of_failover_is_caught
    sim.every_named_fault_of_members_is_caught PROPERTIES
    LABELS "long;no-sanitizer;native-only" TIMEOUT ${long_timeout} COST 100)
endif()
