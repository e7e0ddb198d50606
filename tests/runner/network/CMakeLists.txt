clus_test(runner_network_tests
  SOURCES ../ip_test.cpp interfaces_test.cpp two_machines.cpp
  USES clus_runner_interfaces)
