# The front ends of root\MSCluster for Windows programs: COM, scripting and MI. They are a part of clusapi-cim.dll.
set(shown ${PROJECT_BINARY_DIR}/layers/wmi)
clus_expose(${CMAKE_CURRENT_SOURCE_DIR} ${shown}/wmi)

add_library(clus_wmi_com OBJECT own_node.cpp routing.cpp server.cpp
  com/apartment.cpp com/arguments.cpp com/class_object.cpp com/locator.cpp com/net_utils.cpp com/results.cpp
  com/services.cpp com/unknown.cpp com/variant.cpp
  scripting/dispatch.cpp scripting/locator.cpp scripting/members.cpp scripting/object.cpp scripting/object_path.cpp
  scripting/session.cpp)
add_library(clus_wmi_mi OBJECT
  mi/application.cpp mi/class.cpp mi/element.cpp mi/errors.cpp mi/instance.cpp mi/operation.cpp mi/options.cpp mi/session.cpp)
foreach(part clus_wmi_com clus_wmi_mi)
  target_include_directories(${part} PRIVATE ${shown})
  # oleaut32 comes first, because MinGW's ole32 also offers the error info functions, which are undocumented there.
  target_link_libraries(${part} PRIVATE clus_cim clus_tasks clus_public clus_preload ntdll oleaut32 ole32 uuid)
  target_link_libraries(clusapi_cim PRIVATE ${part})
endforeach()
target_sources(clusapi_cim PRIVATE exports.def)

add_library(clusapi_mi MODULE mi/loader.cpp)
target_link_libraries(clusapi_mi PRIVATE clus_options)
set_target_properties(clusapi_mi PROPERTIES OUTPUT_NAME mi PREFIX "")
clus_windows_binary(clusapi_mi "Loads the MI front end for simulated clusters (not Microsoft's)")
add_dependencies(clusapi_cim clusapi_mi)

if(MINGW)
  # Without it, std::recursive_mutex never frees what its first lock allocates.
  target_compile_definitions(clus_wmi_com PRIVATE _GTHREAD_USE_RECURSIVE_MUTEX_INIT_FUNC)
  set_target_properties(clus_wmi_com PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)  # they are compiled without that macro
  target_link_options(clusapi_cim PRIVATE -Wl,--enable-stdcall-fixup)
endif()
