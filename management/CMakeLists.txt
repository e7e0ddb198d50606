# What administrators' tools use on top of the public API: the tasks, WMI, preloading and an HTTP server.
# The library links none of it.
if(clus_with_clusctl)
  add_subdirectory(client)
  add_subdirectory(tasks)
  add_subdirectory(preload)
endif()
add_subdirectory(http)
if(clus_with_clusctl OR CLUSAPI_FUZZ)  # the fuzz targets need the parsers, too
  add_subdirectory(cim)
endif()
if(WIN32 AND clus_with_clusctl)
  add_subdirectory(wmi)
endif()
