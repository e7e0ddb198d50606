clus_test(config_tests
  SOURCES as_typed_test.cpp config_test.cpp environment_test.cpp nearest_test.cpp site_test.cpp
  USES clus_config)
