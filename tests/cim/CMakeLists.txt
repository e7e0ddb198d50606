# powershell/tests/Cim*.Tests.ps1 test the members, associations and conditions of the same engine.
clus_test(cim_tests SOURCES engine_test.cpp methods_test.cpp subscription_test.cpp task_methods_test.cpp wql_test.cpp
  USES clus_cim_engine clusapi)
clus_test_in_memory(cim_tests)
