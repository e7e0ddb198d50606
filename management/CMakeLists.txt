# What administrators' tools use on top of the public API: the tasks, WMI, and preloading. The library links none of it.
if(CLUSAPI_SAMPLES)
  add_subdirectory(client)
  add_subdirectory(tasks)
  add_subdirectory(preload)
endif()
add_subdirectory(cim)  # the fuzz targets need its parsers, too
if(WIN32 AND CLUSAPI_SAMPLES)
  add_subdirectory(wmi)
endif()
