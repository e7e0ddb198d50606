# Whoever names certificates links OpenSSL.
set(sources certificate_reader.cpp identity.cpp)
if(NOT WIN32)  # where no machine of a site runs
  list(APPEND sources site_certificates.cpp site_key.cpp)
endif()
add_library(clus_net_tls STATIC EXCLUDE_FROM_ALL ${sources})
target_link_libraries(clus_net_tls PUBLIC clus_net PRIVATE deps::asio deps::openssl)
