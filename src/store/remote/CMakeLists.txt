# A store that a daemon serves: the side of the program, which is part of the library, and the side of the daemon.
add_library(clus_store_remote STATIC daemons.cpp remote_owners.cpp remote_store.cpp remote_watch.cpp)
target_link_libraries(clus_store_remote PUBLIC clus_store clus_net_loader)

if(CMAKE_SYSTEM_NAME STREQUAL Linux)
  add_library(clus_store_service STATIC EXCLUDE_FROM_ALL read_limit.cpp service.cpp)
  target_link_libraries(clus_store_service PUBLIC clus_store_replica clus_net_server)
endif()
