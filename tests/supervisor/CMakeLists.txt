# The cluster's side of resource DLLs, through clusctl and the API. tests/host has the contract, also under Wine.
if(WIN32 OR NOT TARGET clusctl)
  return()
endif()
clus_test(supervisor_tests SOURCES cluster_supervisor_test.cpp USES clus_supervisor clus_model clus_public)
if(NOT Python3_FOUND)
  return()
endif()

find_package(Threads REQUIRED)
add_library(diary_resource MODULE diary_resource.c)
target_link_libraries(diary_resource PRIVATE clusapi clus_options Threads::Threads)
set_target_properties(diary_resource PROPERTIES PREFIX "")

foreach(cases Hosted Unhosted Slow)
  add_test(NAME supervisor.${cases} COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/supervisor_test.py ${cases})
  set_tests_properties(supervisor.${cases} PROPERTIES ENVIRONMENT CLUSAPI_BIN=$<TARGET_FILE_DIR:clusctl> LABELS no-sanitizer)
endforeach()
set_tests_properties(supervisor.Slow PROPERTIES LABELS "long;no-sanitizer")
