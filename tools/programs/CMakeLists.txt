# Programs that a user of the library would write, in C with nothing but the public header.
set(CMAKE_UNITY_BUILD OFF)   # each is built as a user builds it

# Loads the library by name, when it runs.
add_executable(create_cluster create_cluster.c create_options.c)
target_link_libraries(create_cluster PRIVATE tools_text ${CMAKE_DL_LIBS} $<$<BOOL:${WIN32}>:ole32>)
add_dependencies(create_cluster clusapi)

# Linked with it.
foreach(name cluster_info watch_cluster registry_example spread_groups)
  add_executable(${name} ${name}.c)
  target_link_libraries(${name} PRIVATE tools_views)
endforeach()

foreach(target create_cluster cluster_info watch_cluster registry_example spread_groups)
  target_link_libraries(${target} PRIVATE clus_version)
  clus_windows_binary(${target} "Cluster API example: ${target}")
  target_compile_options(${target} PRIVATE ${clus_warnings})
  set_target_properties(${target} PROPERTIES C_EXTENSIONS OFF)
  if(NOT WIN32)  # the library lies beside the program, wherever that is
    set_target_properties(${target} PROPERTIES BUILD_RPATH_USE_ORIGIN ON BUILD_RPATH $ORIGIN INSTALL_RPATH $ORIGIN)
  endif()
endforeach()
