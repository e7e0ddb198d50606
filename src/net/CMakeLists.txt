# Connections and what they say. Only clus_net_tls links OpenSSL: a program that stays on its machine needs none.
clus_layer(net
  SOURCES http_connection.cpp resolver.cpp transport.cpp
  USES clus_base
  HIDES deps::asio)
set_target_properties(clus_net PROPERTIES EXCLUDE_FROM_ALL ON)   # built with what links it
add_subdirectory(module)
if(CLUSAPI_TLS)
  add_subdirectory(tls)
endif()
if(NOT WIN32)
  add_subdirectory(server)
endif()
