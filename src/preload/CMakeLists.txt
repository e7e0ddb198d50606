# How `clusctl run` gives Windows programs our libraries: see preload.hpp. It is loaded into other programs, so it uses
# no other layer.
clus_layer(preload SOURCES files.cpp handle.cpp image.cpp preload.cpp report.cpp HIDES advapi32 ntdll)

add_library(clusapi_preload MODULE hooks.cpp)
target_link_libraries(clusapi_preload PRIVATE clus_preload)
set_target_properties(clusapi_preload PROPERTIES PREFIX "")
clus_windows_binary(clusapi_preload "Preloads the cluster libraries into child processes")

add_executable(cluspreload helper.cpp)
target_link_libraries(cluspreload PRIVATE clus_preload)
clus_windows_binary(cluspreload "Preloads the cluster libraries for another architecture")
if(MINGW)
  target_link_options(clusapi_preload PRIVATE -static)
  target_link_options(cluspreload PRIVATE -static)
endif()
