# One figure per file, each a program that prints its rows of the table; scripts/bench runs them all.
add_library(bench_figure STATIC figure.cpp)
target_link_libraries(bench_figure PUBLIC deps::benchmark PRIVATE clus_options)
if(NOT WIN32)  # gold also applies the --wrap of src/baseline to the references of that shared library
  target_link_options(bench_figure INTERFACE LINKER:--allow-shlib-undefined)
endif()

function(figure name)
  add_executable(bench_${name} ${name}.cpp)
  target_link_libraries(bench_${name} PRIVATE bench_figure clus_options ${ARGN})
  if(NOT WIN32)  # the library lies beside the program
    set_target_properties(bench_${name} PROPERTIES BUILD_RPATH_USE_ORIGIN ON BUILD_RPATH $ORIGIN)
  endif()
endfunction()

figure(create clusapi deps::sqlite)
figure(scale clusapi)
figure(read clusapi)
figure(groups clusapi)
figure(registry clusapi clus_store deps::sqlite $<$<PLATFORM_ID:Windows>:psapi>)

if(TARGET clus_replica)
  figure(copy clus_replica)
  set(copy bench_copy)
endif()

if(TARGET clusnode)
  figure(site clusapi clus_store_etcd clus_net_tls)
  target_sources(bench_site PRIVATE ${PROJECT_SOURCE_DIR}/tests/child.cpp)
  add_dependencies(bench_site clusnode clusapi_net clusctl create_cluster cluster_info)  # the last three for *.py
  figure(stall clusapi clus_store_etcd clus_net_tls)
  set(site bench_site bench_stall)
endif()

if(NOT WIN32)
  figure(sweep clusapi)
  foreach(subject cluster control group notify registry resource scene)
    target_sources(bench_sweep PRIVATE sweep/${subject}.cpp)
  endforeach()
  set(sweep bench_sweep)
endif()

if(WIN32)  # as a COM client
  figure(wmi clusapi)
  add_dependencies(bench_wmi clusapi_cim)
else()
  figure(wmi clusapi clus_cim_engine)
  add_dependencies(bench_wmi clusapi_cim)  # for tenfold.py
endif()

# Starts itself as the other process.
figure(notify clusapi)
target_sources(bench_notify PRIVATE ${PROJECT_SOURCE_DIR}/tests/child.cpp)

# Loads the library by name and links none of what it brings along.
figure(load ${CMAKE_DL_LIBS})
target_link_libraries(bench_load PRIVATE clus_public)
add_library(bench_empty SHARED ${PROJECT_SOURCE_DIR}/tests/lifecycle/empty_library.cpp)
target_link_libraries(bench_empty PRIVATE clus_options)
set_target_properties(bench_empty PROPERTIES PREFIX "")
add_dependencies(bench_load clusapi bench_empty)
target_compile_definitions(bench_load PRIVATE
  CLUS_LIBRARY="$<TARGET_FILE_NAME:clusapi>" EMPTY_LIBRARY="$<TARGET_FILE_NAME:bench_empty>")

if(NOT WIN32)  # scripts/bench before: it loads two builds of the library
  figure(before clus_public ${CMAKE_DL_LIBS})
  add_dependencies(bench_before clusapi)
endif()

add_custom_target(bench DEPENDS bench_create bench_scale bench_read bench_groups bench_registry bench_load bench_notify bench_wmi ${copy} ${site} ${sweep})

if(WIN32)  # for hooks.py
  add_executable(bench_registry_reader registry_reader.c)
  add_dependencies(bench bench_registry_reader clusctl)
endif()
