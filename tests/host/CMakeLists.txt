clus_test(host_contract_tests SOURCES log_format_test.cpp monitor_test.cpp rules_test.cpp wire_test.cpp USES clus_host)
target_compile_definitions(host_contract_tests PRIVATE RESOURCE_DLLS_PAGE="${PROJECT_SOURCE_DIR}/docs/resource-dlls.md")
if(NOT TARGET clushost)
  return()
endif()

add_library(unruly_resource MODULE unruly_resource.cpp)
target_link_libraries(unruly_resource PRIVATE clusapi clus_options)
target_compile_options(unruly_resource PRIVATE ${test_options})
set_target_properties(unruly_resource PROPERTIES PREFIX "")

clus_test(host_tests SOURCES host_test.cpp USES clus_host clusapi $<$<BOOL:${WIN32}>:ole32>)
target_compile_definitions(host_tests PRIVATE
  UNRULY_RESOURCE="$<TARGET_FILE:unruly_resource>" OTHER_LIBRARY="$<TARGET_FILE:clusapi>")
add_dependencies(host_tests clushost unruly_resource)
