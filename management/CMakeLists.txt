# What administrators' tools use on top of the public API: the tasks, WMI, and preloading. The library links none of it.
if(clus_with_clusctl)
  add_subdirectory(client)
  add_subdirectory(tasks)
  add_subdirectory(preload)
endif()
add_subdirectory(cim)  # the fuzz targets need its parsers, too
if(WIN32 AND clus_with_clusctl)
  add_subdirectory(wmi)
endif()
