# The daemon of real clusters, with its etcd store. The library links none of it.
add_subdirectory(etcd)
add_subdirectory(runner)
if(CLUSAPI_TLS AND CLUSAPI_SAMPLES)
  add_subdirectory(keeper)
  add_subdirectory(node)
endif()
