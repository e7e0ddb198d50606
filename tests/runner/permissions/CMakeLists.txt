clus_test(runner_permissions_tests
  SOURCES command_line_test.cpp fence_file_test.cpp ownership_test.cpp permissions_test.cpp rules_file_test.cpp
  USES clus_runner_permissions)
