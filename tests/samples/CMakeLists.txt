# The samples as a reader uses them: copied, compiled with the command at their top, and run.
if(MSVC OR CMAKE_C_FLAGS MATCHES "-fsanitize")  # Those commands cannot use such a library.
  return()
endif()

set(cases
  console_caller_calls_no_foreign_library
  console_caller_forms_clusters_and_explains_failures
  console_caller_says_when_the_library_is_not_usable
  linked_caller_forms_clusters_and_explains_failures
  events_follow_a_failover_until_the_cluster_is_gone
  registry_counts_every_run
  stored_text_cannot_command_a_terminal)

foreach(case IN LISTS cases)
  add_test(NAME samples.${case} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/compile_and_run_test.sh ${case}
    ${CMAKE_SYSTEM_PROCESSOR} $<TARGET_FILE:clusapi> $<TARGET_LINKER_FILE:clusapi> $<TARGET_FILE:clusctl>
    ${CMAKE_CROSSCOMPILING_EMULATOR})
endforeach()
