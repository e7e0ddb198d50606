clus_test(model_tests
  SOURCES cluster/attempt_test.cpp cluster/comebacks_test.cpp cluster/members_test.cpp describe_test.cpp
          copy_test.cpp faults/faults_test.cpp
          groups/affinity_test.cpp groups/group_dependencies_test.cpp groups/group_sets_test.cpp
          groups/owners_test.cpp groups/wake_test.cpp hosting/answers_test.cpp hosting/group_history_test.cpp hosting/clock_steps_test.cpp
          hosting/assignments_test.cpp hosting/effects_test.cpp
          hosting/group_events_test.cpp hosting/journal_test.cpp hosting/network_changes_test.cpp
          hosting/overtaken_orders_test.cpp hosting/prospects_test.cpp hosting/reports_test.cpp hosting/rest_test.cpp
          hosting/runners/machine_test.cpp hosting/same_commands_test.cpp hosting/runners/simulated_test.cpp
          key_use_test.cpp keys_test.cpp names_test.cpp properties/present_values_test.cpp
          properties/property_list_test.cpp record_test.cpp registry/batch_test.cpp registry/follow_test.cpp
          registry/key_reader_test.cpp registry/numbered_rows_test.cpp registry/read_test.cpp
          registry/registry_test.cpp resources/dependencies_test.cpp resources/resource_types_test.cpp
          state/addresses/address_index_test.cpp state/addresses/address_resources_test.cpp
          state/addresses/addresses_test.cpp state/cluster_test.cpp state/dependencies/dependency_graph_test.cpp
          state/groups/agenda_test.cpp state/groups/group_rows_test.cpp
          state/groups/start_order_test.cpp state/nodes/quorum_test.cpp state/nodes/votes_test.cpp
          state/objects/common_properties_test.cpp state/objects/key_values_test.cpp
          state/objects/object_names_test.cpp state/objects/status_test.cpp state/resources/virtual_disks_test.cpp
          state/resources/requirements_test.cpp state/resources/standard_types_test.cpp
          dependency_test.cpp indexes_test.cpp transaction_test.cpp turn_test.cpp
          cluster/answer_cache_test.cpp draft_test.cpp state/large_erasure_test.cpp
          hosting/settle_test.cpp
          cluster/test_clock_test.cpp
          hosting/excerpt_test.cpp
  USES clus_model clus_public)
set_tests_properties(model_tests PROPERTIES COST 200)   # the longest of all under sanitizers: it begins first
add_subdirectory(large)
