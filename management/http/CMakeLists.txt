# The HTTP server of the web UI and of the daemon. The server links no OpenSSL: its caller brings the certificates.
clus_layer(http
  SOURCES connection.cpp http_server.cpp reply.cpp session.cpp $<IF:$<BOOL:${WIN32}>,sockets_windows.cpp,local_peer.cpp>
  USES clus_net_transport
  HIDES deps::asio)
set_target_properties(clus_http PROPERTIES EXCLUDE_FROM_ALL ON)
