# What scripts/demo leaves: a part of a package, in the package's layout. A part of install.cmake.
# The target and component `demo` have the libraries, the headers and the console caller. `demo_tools` adds what the
# quickstart needs. Both are quick to build, because they leave out the daemon and OpenSSL.
set(below "")
if(WIN32)
  set(below x64/)
endif()

function(clus_demo_part name)
  add_custom_target(${name})
  add_dependencies(${name} ${ARGN})
  set(only COMPONENT ${name} EXCLUDE_FROM_ALL)
  install(TARGETS ${ARGN}
    RUNTIME DESTINATION ${below}bin ${only}
    LIBRARY DESTINATION ${below}$<IF:$<PLATFORM_ID:Windows>,bin,${CMAKE_INSTALL_LIBDIR}> ${only}
    ARCHIVE DESTINATION ${below}lib ${only})
endfunction()

clus_demo_part(demo clusapi resutils console_caller)
install(FILES $<TARGET_PROPERTY:clusapi,CLUS_MSVC_IMPORT_LIBRARY> $<TARGET_PROPERTY:resutils,CLUS_MSVC_IMPORT_LIBRARY>
  DESTINATION ${below}lib COMPONENT demo EXCLUDE_FROM_ALL)
install(DIRECTORY ${PROJECT_SOURCE_DIR}/include/ DESTINATION ${below}include COMPONENT demo EXCLUDE_FROM_ALL)
clus_readme(demo_readme.txt.in ${PROJECT_BINARY_DIR}/demo_readme/README.txt)
install(FILES ${PROJECT_SOURCE_DIR}/LICENSE ${clus_notices} ${PROJECT_BINARY_DIR}/demo_readme/README.txt ${sample_configuration}
  DESTINATION . COMPONENT demo EXCLUDE_FROM_ALL)

set(demo_tools clusctl cluster_info clushost clusapi_preload)
if(WIN32)
  list(APPEND demo_tools cluspreload clusapi_cim clusapi_mi)
endif()
clus_demo_part(demo_tools ${demo_tools})
install(DIRECTORY ${PROJECT_SOURCE_DIR}/samples/clusters DESTINATION ${common_folder} COMPONENT demo_tools EXCLUDE_FROM_ALL)
