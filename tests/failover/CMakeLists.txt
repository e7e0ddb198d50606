clus_test(failover_tests
  SOURCES affinity_test.cpp alternatives_test.cpp candidates_test.cpp commands_test.cpp failback_test.cpp moves_test.cpp node_events_test.cpp
          links_test.cpp random_graphs_test.cpp
          order_test.cpp place_test.cpp planner_test.cpp rounds_test.cpp running_failure_test.cpp start_order_test.cpp thresholds_test.cpp
  USES clus_failover)
