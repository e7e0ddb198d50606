set_directory_properties(PROPERTIES LABELS site)
if(NOT CLUSAPI_TLS)
  return()
endif()

# The other process of clients_test.cpp, which starts it natively and, when told to, under Wine.
add_executable(net_client client.cpp)
target_link_libraries(net_client PRIVATE clus_net_tls clus_options)
if(WIN32)  # where no server runs
  add_executable(net_winsock_test module/winsock_test.cpp)
  target_link_libraries(net_winsock_test PRIVATE clus_net_loader clus_options ws2_32)
  add_dependencies(net_winsock_test clusapi_net)
  add_test(NAME net_winsock_test COMMAND net_winsock_test)
  return()
endif()

clus_test(net_tests
  SOURCES ../child.cpp ../loopback.cpp clients_test.cpp http_connection_test.cpp kept_connections_test.cpp
          resolver_test.cpp server/http_server_test.cpp tls/identity_test.cpp tls/site_certificates_test.cpp
          tls/site_key_test.cpp tls/versions_test.cpp
  USES clus_certificates clus_http deps::openssl ${CMAKE_DL_LIBS})
target_compile_definitions(net_tests PRIVATE CLUS_NET_NATIVE_CLIENT="$<TARGET_FILE:net_client>")
add_dependencies(net_tests net_client)

clus_test(net_etcd_tests SOURCES ../child.cpp ../loopback.cpp tls/etcd_test.cpp USES clus_certificates)
set_tests_properties(net_etcd_tests PROPERTIES LABELS "long;no-sanitizer" SKIP_REGULAR_EXPRESSION "etcd is not installed")
