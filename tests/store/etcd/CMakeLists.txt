set_directory_properties(PROPERTIES LABELS site)
clus_test(etcd_offline_tests SOURCES base64_test.cpp compactor_test.cpp etcd_store_test.cpp grpc/channel_test.cpp
  grpc/protobuf_test.cpp messages_test.cpp quota_test.cpp
  USES clus_store_etcd clus_http)

# The suite of every store, and failures, against three members of etcd. CLUS_ETCD names another etcd than the one in the PATH.
clus_test(store_etcd_tests
  SOURCES ../../child.cpp ../../loopback.cpp connection_test.cpp etcd_owners_test.cpp members.cpp needs_etcd.cpp
          relay.cpp answers_test.cpp faults_test.cpp lease_test.cpp majority_test.cpp ../store_test.cpp
          ../history_test.cpp ../watch_test.cpp ../owners_test.cpp ../random_test.cpp ../read_session_test.cpp
          read_buffer_test.cpp stall_detector_test.cpp
  USES clus_store_etcd)
target_compile_definitions(store_etcd_tests PRIVATE CLUS_STORE_ETCD)

# Three parts at the same time, because they mostly wait.
add_test(NAME store_etcd_tests.second_part COMMAND store_etcd_tests)
add_test(NAME store_etcd_tests.third_part COMMAND store_etcd_tests)
set(part 0)
foreach(name store_etcd_tests store_etcd_tests.second_part store_etcd_tests.third_part)
  set_tests_properties(${name} PROPERTIES
    ENVIRONMENT "GTEST_TOTAL_SHARDS=3;GTEST_SHARD_INDEX=${part}"
    LABELS "long;no-sanitizer" COST 100 SKIP_REGULAR_EXPRESSION "etcd is not installed")
  math(EXPR part "${part} + 1")
endforeach()
