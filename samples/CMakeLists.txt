# Single files that one can copy. Each has the command that compiles it alone at its top; tests/samples runs that.
function(clus_sample target source)
  add_executable(${target} ${source})
  target_link_libraries(${target} PRIVATE ${ARGN})
  target_compile_options(${target} PRIVATE ${clus_warnings})
  set_target_properties(${target} PROPERTIES C_EXTENSIONS OFF UNITY_BUILD OFF)
  if(NOT WIN32)  # the library lies beside the program, wherever that is
    set_target_properties(${target} PROPERTIES BUILD_RPATH_USE_ORIGIN ON BUILD_RPATH $ORIGIN)
  endif()
endfunction()

clus_sample(console_caller console_caller.c clus_public ${CMAKE_DL_LIBS} $<$<BOOL:${WIN32}>:ole32>)
add_dependencies(console_caller clusapi)  # It loads the library when it runs.
clus_windows_binary(console_caller "Cluster API example: console_caller")
clus_sample(linked_caller linked_caller.c clusapi $<$<BOOL:${WIN32}>:ole32>)
clus_sample(sample_events events.c clusapi)
clus_sample(sample_registry registry.c clusapi)

add_subdirectory(resource_dll)
clus_windows_binary(sample_resource "Sample cluster resource DLL")
target_compile_options(sample_resource PRIVATE ${clus_warnings})
set_target_properties(sample_resource PROPERTIES C_EXTENSIONS OFF UNITY_BUILD OFF)
if(NOT WIN32)
  set_target_properties(sample_resource PROPERTIES BUILD_RPATH_USE_ORIGIN ON BUILD_RPATH $ORIGIN)
endif()
