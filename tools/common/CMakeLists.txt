# The code that clusctl and the programs share, in C with the public header. Property lists are read by the shared codec.
set(CMAKE_UNITY_BUILD OFF)

# Does not link the library, because create_cluster loads it by name.
add_library(tools_text STATIC error_text.c progress.c text.c text_codec.cpp)
target_include_directories(tools_text INTERFACE ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(tools_text PUBLIC clus_error_table clus_public PRIVATE clus_base ${CMAKE_DL_LIBS} $<$<BOOL:${WIN32}>:shell32>)

add_library(tools_views STATIC
  change_names.c cluster_table.c key_values.c known_names.c property_numbers.cpp state_names.c table.c watch.c)
target_link_libraries(tools_views PUBLIC tools_text clusapi PRIVATE clus_property_list)

foreach(target tools_text tools_views)
  target_compile_options(${target} PRIVATE ${clus_warnings})
  set_target_properties(${target} PROPERTIES C_EXTENSIONS OFF)
endforeach()
