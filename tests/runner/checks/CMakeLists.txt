clus_test(runner_checks_tests
  SOURCES checked_driver_test.cpp
  USES clus_runner_checks)
