# How the project is built when it is not a part of another one.
get_property(several_configurations GLOBAL PROPERTY GENERATOR_IS_MULTI_CONFIG)
if(NOT CMAKE_BUILD_TYPE AND NOT several_configurations)
  set(CMAKE_BUILD_TYPE Release CACHE STRING "Debug, Release, RelWithDebInfo or MinSizeRel" FORCE)
endif()

option(CMAKE_UNITY_BUILD "Compile several sources at once; OFF rebuilds single files faster" ON)
include(${CMAKE_CURRENT_LIST_DIR}/batches.cmake)

if(clus_quick_build)
  foreach(language C CXX)  # a thin archive copies no objects
    set(CMAKE_${language}_CREATE_STATIC_LIBRARY "<CMAKE_COMMAND> -E rm -f <TARGET>" "<CMAKE_AR> qcsT <TARGET> <OBJECTS>")
  endforeach()
endif()
if(clus_quick_build AND NOT WIN32)
  find_program(CLUSAPI_GOLD ld.gold)
  mark_as_advanced(CLUSAPI_GOLD)
  if(CLUSAPI_GOLD)
    add_link_options($<$<STREQUAL:$<TARGET_PROPERTY:TYPE>,EXECUTABLE>:-fuse-ld=gold>)
  endif()
endif()

# Programs find the library beside them, as on Windows.
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bin)
set(CMAKE_LIBRARY_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bin)
set(CMAKE_ARCHIVE_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/lib)

# Paths in programs, logs and debug information start at the source folder, so two checkouts build the same bytes.
# ccache then finds what another checkout has compiled, except sources that use a precompiled header.
if(NOT MSVC)
  add_compile_options($<$<COMPILE_LANGUAGE:C,CXX>:-ffile-prefix-map=${PROJECT_SOURCE_DIR}=.>)
endif()

# What the collector of g++ gives back it needs again soon: a tenth of the time, for some hundred megabytes.
add_compile_options($<$<COMPILE_LANG_AND_ID:CXX,GNU>:--param=ggc-min-heapsize=2000000>)

find_program(CLUSAPI_CCACHE ccache)
mark_as_advanced(CLUSAPI_CCACHE)
if(CLUSAPI_CCACHE AND NOT MSVC AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
  set(settings CCACHE_BASEDIR=${PROJECT_SOURCE_DIR} CCACHE_SLOPPINESS=pch_defines,time_macros)
  set(CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_COMMAND} -E env ${settings} ${CLUSAPI_CCACHE})
  # Short sources with long headers, which are thus read once instead of twice. Not for C++: the file of a batch names its
  # checkout, and is found again from another one by its preprocessed text only.
  set(CMAKE_C_COMPILER_LAUNCHER ${CMAKE_COMMAND} -E env ${settings} CCACHE_DEPEND=1 ${CLUSAPI_CCACHE})
endif()
