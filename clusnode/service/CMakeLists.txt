# Serves the store to the clients in src/store/remote.
clus_layer(service SOURCES read_limit.cpp service.cpp USES clus_replica clus_http)
set_target_properties(clus_service PROPERTIES EXCLUDE_FROM_ALL ON)
