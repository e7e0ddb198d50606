# Without OpenSSL: who listens brings the certificates.
add_library(clus_net_server STATIC EXCLUDE_FROM_ALL connection.cpp http_server.cpp reply.cpp session.cpp
  $<IF:$<BOOL:${WIN32}>,sockets_windows.cpp,local_peer.cpp>)
target_link_libraries(clus_net_server PUBLIC clus_net_transport PRIVATE deps::asio)
