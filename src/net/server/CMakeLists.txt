# Without OpenSSL: who listens brings the certificates.
add_library(clus_net_server STATIC EXCLUDE_FROM_ALL connection.cpp http_server.cpp local_peer.cpp reply.cpp
  session.cpp)
target_link_libraries(clus_net_server PUBLIC clus_net PRIVATE deps::asio)
