# The installed programs as a user runs them: what they print and how they end.
set(cases
  demo_cluster_forms
  second_cluster_of_a_name_fails_with_a_hint
  node_of_another_cluster_is_refused
  refused_request_says_what_is_wrong
  configuration_with_a_typo_is_named
  log_is_shown_on_standard_error
  resource_that_fails_is_a_warning
  distributed_name_needs_no_address
  status_of_a_node_is_not_explained_as_that_of_the_call
  node_out_of_reach_is_a_member_that_is_down
  json_is_one_object_a_line
  json_escapes_text
  lists_may_have_commas
  help_is_no_error
  slash_question_mark_shows_help
  wrong_usage_is_refused_and_does_nothing
  info_aligns_nodes_and_objects
  info_without_a_cluster_fails
  watch_shows_what_happens
  watch_ends_when_nothing_comes
  watch_json_is_one_object_a_line
  watch_without_a_cluster_fails
  registry_example_leaves_nothing_behind
  registry_example_writes_only_once
  registry_example_without_a_cluster_fails
  groups_are_spread_and_say_why
  spread_groups_without_a_cluster_fails)
if(CMAKE_CROSSCOMPILING)
  list(APPEND cases administrator_uses_the_state_folder_of_a_user_unless_others_may)
else()
  list(APPEND cases
    arguments_cannot_command_a_terminal_and_are_utf8
    line_end_of_windows_is_no_part_of_a_name
    bar_is_redrawn_on_a_terminal
    watch_ends_by_an_interrupt
    output_that_cannot_be_written_is_an_error
    library_beside_the_program_comes_first
    library_without_causes_is_enough
    user_without_a_home_is_told_to_name_a_folder
    home_that_is_read_only_is_told
    disk_that_is_full_is_told
    clusters_on_a_read_only_disk_are_shown
    state_folder_that_others_may_write_says_what_to_run)
  add_library(bare_library MODULE bare_library.c)
  target_link_libraries(bare_library PRIVATE clus_public clus_options)
  set_target_properties(bare_library PROPERTIES PREFIX "")
endif()

foreach(case IN LISTS cases)
  add_test(NAME programs.${case} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/programs_test.sh ${case}
    $<TARGET_FILE:create_cluster> $<TARGET_FILE:cluster_info> $<TARGET_FILE:watch_cluster>
    $<TARGET_FILE:registry_example> $<TARGET_FILE:spread_groups> $<TARGET_FILE:lifecycle_guest> $<TARGET_FILE:make_group> ${CMAKE_CROSSCOMPILING_EMULATOR})
  set_tests_properties(programs.${case} PROPERTIES SKIP_RETURN_CODE 77)
endforeach()
