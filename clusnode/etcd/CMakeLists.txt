if(NOT TARGET deps::nghttp2)  # a build without the daemon and its tests
  return()
endif()

# A library of its own, so that what only needs a state folder does not link it. The daemon does.
add_library(clus_store_etcd STATIC EXCLUDE_FROM_ALL
  base64.cpp compactor.cpp connection.cpp etcd_owners.cpp etcd_store.cpp grpc/channel.cpp grpc/protobuf.cpp
  lease.cpp members.cpp messages.cpp read_buffer.cpp stall_detector.cpp watch.cpp)
set(shown ${PROJECT_BINARY_DIR}/layers/etcd)
clus_expose(${CMAKE_CURRENT_SOURCE_DIR} ${shown}/store/etcd)
target_include_directories(clus_store_etcd PUBLIC ${shown})
target_link_libraries(clus_store_etcd PUBLIC clus_store clus_net PRIVATE deps::json deps::nghttp2 deps::openssl deps::protozero)
