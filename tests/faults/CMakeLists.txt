clus_test(faults_tests
  SOURCES fault_test.cpp words_test.cpp
  USES clus_faults)
