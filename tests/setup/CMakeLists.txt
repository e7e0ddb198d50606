clus_test(setup_tests
  SOURCES change_test.cpp create_test.cpp embedded_link_test.cpp machine_link_test.cpp phase_faults_test.cpp
          real_create_test.cpp real_networks_test.cpp scenario_names_test.cpp scenario_test.cpp validate_test.cpp
  USES clus_setup)
