# The namespace root\MSCluster: see engine.hpp. clus_cim has its classes and languages, which need no cluster.
foreach(table classes computer_classes)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${table}.tsv)
  file(READ ${table}.tsv bytes HEX)
  string(REGEX REPLACE "(..)" "0x\\1,\n" bytes ${bytes})
  file(CONFIGURE OUTPUT ${table}.inc CONTENT "${bytes}")
endforeach()

clus_layer(cim
  SOURCES class_table.cpp failure.cpp instance.cpp metadata.cpp schema.cpp value.cpp xml.cpp
          wql/condition.cpp wql/like_pattern.cpp wql/path.cpp wql/query.cpp wql/scanner.cpp
  USES clus_base)
target_include_directories(clus_cim PRIVATE ${CMAKE_CURRENT_BINARY_DIR})
if(NOT clus_with_clusctl)
  return()
endif()

add_library(clus_cim_engine OBJECT engine.cpp requests.cpp subscription.cpp task_requests.cpp
  provider/associations.cpp provider/calls.cpp provider/computers.cpp
  provider/cluster_methods.cpp provider/connection.cpp provider/control_methods.cpp provider/creation_methods.cpp
  provider/fault_domains.cpp provider/lookup.cpp provider/method_call.cpp provider/object_methods.cpp
  provider/objects.cpp provider/placement_methods.cpp provider/properties.cpp provider/storage.cpp
  provider/storage_methods.cpp provider/subject.cpp)
target_link_libraries(clus_cim_engine PUBLIC clus_cim clus_tasks PRIVATE deps::json)

add_library(clusapi_cim MODULE)
target_link_libraries(clusapi_cim PRIVATE clus_cim_engine clusapi)
set_target_properties(clusapi_cim PROPERTIES OUTPUT_NAME clusapi-cim LINKER_LANGUAGE CXX)
if(WIN32)  # management/wmi adds its front ends and exports
  set_target_properties(clusapi_cim PROPERTIES PREFIX "")
  clus_windows_binary(clusapi_cim "The WMI namespace of simulated clusters")
else()
  file(CONFIGURE OUTPUT exports.map CONTENT "{ global: ClusapiCimRequest; ClusapiTaskRequest; local: *; };\n")
  target_link_options(clusapi_cim PRIVATE -Wl,--version-script=${CMAKE_CURRENT_BINARY_DIR}/exports.map -Wl,--as-needed)
  set_target_properties(clusapi_cim PROPERTIES BUILD_WITH_INSTALL_RPATH ON INSTALL_RPATH $ORIGIN)
endif()
