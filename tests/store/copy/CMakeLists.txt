set_directory_properties(PROPERTIES LABELS site)
add_executable(copy_peer peer.cpp)
target_link_libraries(copy_peer PRIVATE clus_replica clus_options)

# The suite of every store for the copy, read here and through a daemon, and what only these meet.
clus_test(store_copy_tests
  SOURCES ../../child.cpp ../remote/read_limit_test.cpp copy_store_test.cpp files_test.cpp left_out_test.cpp
          processes_test.cpp reader_test.cpp replica_test.cpp ../store_test.cpp ../history_test.cpp
          ../watch_test.cpp ../owners_test.cpp ../random_test.cpp ../read_session_test.cpp
          ../remote/daemons_test.cpp ../remote/wire_test.cpp
  USES clus_service clus_store_remote clus_certificates deps::sqlite)
target_compile_definitions(store_copy_tests PRIVATE CLUS_STORE_COPY CLUS_COPY_PEER="$<TARGET_FILE:copy_peer>")
add_dependencies(store_copy_tests copy_peer clusapi_net)
