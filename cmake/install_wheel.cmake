# The component `wheel`: the network module with OpenSSL inside, because a manylinux wheel must not need that of the
# system. Only scripts/package builds and installs it. A part of install.cmake.
add_custom_target(wheel_binaries)
if(WIN32 OR NOT TARGET clusapi_net)
  return()
endif()
find_package(PkgConfig QUIET)
if(PkgConfig_FOUND)
  pkg_check_modules(clus_ssl QUIET libssl)
endif()
find_library(CLUSAPI_SSL_ARCHIVE libssl.a)
find_library(CLUSAPI_CRYPTO_ARCHIVE libcrypto.a)
mark_as_advanced(CLUSAPI_SSL_ARCHIVE CLUSAPI_CRYPTO_ARCHIVE)
if(NOT CLUSAPI_SSL_ARCHIVE OR NOT CLUSAPI_CRYPTO_ARCHIVE OR clus_ssl_STATIC_LIBRARIES MATCHES zstd)
  return()  # the wheel then gets the ordinary module, and no manylinux tag
endif()

# The archives come before the shared libraries in the link line, so that those are not needed.
add_library(clusapi_net_wheel MODULE EXCLUDE_FROM_ALL $<TARGET_OBJECTS:clusapi_net>)
target_link_libraries(clusapi_net_wheel PRIVATE clus_net_tls ${CLUSAPI_SSL_ARCHIVE} ${CLUSAPI_CRYPTO_ARCHIVE})
target_link_options(clusapi_net_wheel PRIVATE $<TARGET_PROPERTY:clusapi_net,LINK_OPTIONS>
  LINKER:--as-needed,--no-undefined,-z,nodelete)
set_target_properties(clusapi_net_wheel PROPERTIES OUTPUT_NAME clusapi-net LINKER_LANGUAGE CXX
  LIBRARY_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/wheel)
add_dependencies(wheel_binaries clusapi_net_wheel)
install(TARGETS clusapi_net_wheel LIBRARY DESTINATION wheel COMPONENT wheel EXCLUDE_FROM_ALL)
