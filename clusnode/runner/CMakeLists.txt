# What runs real resources on a machine. The ground is what all folders here share. The library links none of it.
set(shown ${PROJECT_BINARY_DIR}/layers/runner)
clus_expose(${CMAKE_CURRENT_SOURCE_DIR} ${shown}/runner)
add_library(clus_runner_ground STATIC EXCLUDE_FROM_ALL ip.cpp)
target_include_directories(clus_runner_ground PUBLIC ${shown})
target_link_libraries(clus_runner_ground PUBLIC clus_options clus_base)

add_subdirectory(core)
if(CLUSAPI_TLS AND CLUSAPI_SAMPLES)  # with clusnode
  target_sources(clus_runner_ground PRIVATE tool.cpp)
  add_subdirectory(checks)
  add_subdirectory(dlls)
  add_subdirectory(network)
  add_subdirectory(permissions)
  add_subdirectory(processes)
endif()
