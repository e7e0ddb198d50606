# What `cpack` makes of an installation; scripts/package calls it.
set(CPACK_PACKAGE_NAME ${PROJECT_NAME})
set(CPACK_PACKAGE_VERSION ${PROJECT_VERSION})
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "${PROJECT_DESCRIPTION}")
set(CPACK_PACKAGE_DESCRIPTION "Programs that manage Windows failover clusters run with this library
on one machine. Clusters are stored and shared between processes; their
nodes are simulated. The package has the library, resutils, their headers,
the tool clusctl, a host for resource DLLs, samples, and the daemon
clusnode, with which several machines share their clusters and run their
addresses and services.")
set(CPACK_RESOURCE_FILE_LICENSE ${PROJECT_SOURCE_DIR}/LICENSE)
set(CPACK_PACKAGE_DIRECTORY ${PROJECT_BINARY_DIR}/packages)
set(CPACK_VERBATIM_VARIABLES ON)
set(CPACK_STRIP_FILES ON)
set(CPACK_MONOLITHIC_INSTALL OFF)

if(WIN32)
  set(CPACK_GENERATOR ZIP)
  set(CPACK_PACKAGE_FILE_NAME ${PROJECT_NAME}-${PROJECT_VERSION}-windows)
  clus_readme(windows_readme.txt.in ${PROJECT_BINARY_DIR}/README.txt)
  install(FILES ${PROJECT_BINARY_DIR}/README.txt DESTINATION . COMPONENT common)
else()
  set(CPACK_GENERATOR TGZ)
  if(EXISTS /etc/debian_version)  # also on its derivatives
    list(PREPEND CPACK_GENERATOR DEB)
  endif()
  set(CPACK_PACKAGE_FILE_NAME ${PROJECT_NAME}-${PROJECT_VERSION}-linux-${CMAKE_SYSTEM_PROCESSOR})
  set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
  set(CPACK_DEBIAN_PACKAGE_MAINTAINER "the clusapi authors <authors@clusapi.invalid>")  # who publishes one says who he is
  set(CPACK_DEBIAN_PACKAGE_SECTION devel)
  set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
  set(CPACK_DEBIAN_PACKAGE_GENERATE_SHLIBS ON)
  file(WRITE ${PROJECT_BINARY_DIR}/triggers "activate-noawait ldconfig\n")
  set(CPACK_DEBIAN_PACKAGE_CONTROL_EXTRA ${PROJECT_BINARY_DIR}/triggers)
  if(TARGET clusnode)
    foreach(script postinst prerm postrm)
      list(APPEND CPACK_DEBIAN_PACKAGE_CONTROL_EXTRA ${CMAKE_CURRENT_LIST_DIR}/debian/${script})
    endforeach()
    set(CPACK_DEBIAN_PACKAGE_DEPENDS "passwd, init-system-helpers")  # useradd, deb-systemd-invoke
  endif()
  set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
  set(CPACK_PRE_BUILD_SCRIPTS ${CMAKE_CURRENT_LIST_DIR}/package_debian.cmake)
  set(CPACK_DEBIAN_PACKAGE_SUGGESTS "bubblewrap, etcd-server, resource-agents, bind9-dnsutils, gcc, cmake, pkg-config")
endif()
include(CPack)
