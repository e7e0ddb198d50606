# Whoever names certificates links OpenSSL.
add_library(clus_net_tls STATIC EXCLUDE_FROM_ALL certificate_reader.cpp identity.cpp)
target_link_libraries(clus_net_tls PUBLIC clus_net PRIVATE deps::asio deps::openssl)
