# The client of a store that a daemon serves. The server is clusnode/service.
add_library(clus_store_remote STATIC daemons.cpp remote_owners.cpp remote_store.cpp remote_watch.cpp)
target_link_libraries(clus_store_remote PUBLIC clus_store clus_net_loader)
