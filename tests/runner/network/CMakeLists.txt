clus_test(runner_network_tests
  SOURCES ../ip_test.cpp address_driver_test.cpp hosts_file_test.cpp interfaces_test.cpp lifetime_test.cpp
          name_driver_test.cpp two_machines.cpp
  USES clus_runner_network)
