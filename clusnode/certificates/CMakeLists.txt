# The certificate authority of a site.
clus_layer(certificates SOURCES site_certificates.cpp site_key.cpp USES clus_net_tls HIDES deps::asio deps::openssl)
set_target_properties(clus_certificates PROPERTIES EXCLUDE_FROM_ALL ON)
