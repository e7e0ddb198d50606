clus_test(faults_tests
  SOURCES conditions_test.cpp fault_test.cpp words_test.cpp
  USES clus_faults)
