# The text of --version. Every build looks up the commit.
find_package(Git QUIET)
set(source ${CMAKE_CURRENT_BINARY_DIR}/program_version.c)
add_custom_target(clus_version_source
  COMMAND ${CMAKE_COMMAND} -DSOURCE_DIR=${PROJECT_SOURCE_DIR} -DVERSION=${PROJECT_VERSION} -DGIT=${GIT_EXECUTABLE}
    -DOUTPUT=${source} -P ${CMAKE_CURRENT_SOURCE_DIR}/write_source.cmake
  BYPRODUCTS ${source} COMMENT "Looking up the commit" VERBATIM)
add_library(clus_version STATIC EXCLUDE_FROM_ALL ${source})
add_dependencies(clus_version clus_version_source)
target_include_directories(clus_version PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
set_target_properties(clus_version PROPERTIES UNITY_BUILD OFF)
