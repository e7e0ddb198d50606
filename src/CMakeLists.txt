# The layers, each a folder, from the bottom up.
add_subdirectory(base)
add_subdirectory(faults)
add_subdirectory(config)
add_subdirectory(store)
add_subdirectory(model)
add_subdirectory(failover)
add_subdirectory(membership)
add_subdirectory(setup)
add_subdirectory(engine)
add_subdirectory(notify)
add_subdirectory(api)

# The engine for several machines.
add_subdirectory(net)
add_subdirectory(store/remote)
if(CMAKE_SYSTEM_NAME STREQUAL Linux)  # where the daemon runs
  add_subdirectory(store/copy)
  add_subdirectory(store/etcd)
  if(CLUSAPI_TLS AND CLUSAPI_SAMPLES)
    add_subdirectory(keeper)
    add_subdirectory(node)
  endif()
endif()
