# Connections and what they say. Only clus_net_tls links OpenSSL: a program that stays on its machine needs none.
clus_layer(net
  SOURCES http_connection.cpp kept_connections.cpp resolver.cpp
  USES clus_net_transport
  HIDES deps::asio)
set_target_properties(clus_net PROPERTIES EXCLUDE_FROM_ALL ON)   # built with what links it
# Apart from the client, which a program that only serves does not have to compile.
add_library(clus_net_transport STATIC EXCLUDE_FROM_ALL transport.cpp)
target_include_directories(clus_net_transport PUBLIC ${PROJECT_BINARY_DIR}/layers/net)
target_link_libraries(clus_net_transport PUBLIC clus_base PRIVATE deps::asio)
add_subdirectory(module)
if(CLUSAPI_TLS)
  add_subdirectory(tls)
endif()
