set_directory_properties(PROPERTIES LABELS sim)

# Processes that share a state folder and are killed. A few seconds here; scripts/campaign takes as long as it is told. The
# thread sanitizer does not follow locks into the child of a fork.
if(WIN32 OR CMAKE_CXX_FLAGS MATCHES "sanitize=thread")
  return()
endif()
add_executable(state_campaign campaign.cpp items.cpp record.cpp session.cpp writer.cpp)
target_link_libraries(state_campaign PRIVATE clusapi clus_options deps::sqlite Threads::Threads)
target_compile_options(state_campaign PRIVATE ${test_options})

add_test(NAME campaign.loses_nothing COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run.sh disk $<TARGET_FILE:state_campaign> 6)
add_test(NAME campaign.loses_nothing_on_a_full_disk
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run.sh small $<TARGET_FILE:state_campaign> 4)
set_tests_properties(campaign.loses_nothing campaign.loses_nothing_on_a_full_disk PROPERTIES SKIP_RETURN_CODE 77)
if(IS_DIRECTORY /dev/shm)  # who dies here leaves the system alive: the disk would only take time
  set_tests_properties(campaign.loses_nothing PROPERTIES ENVIRONMENT TMPDIR=/dev/shm)
endif()
