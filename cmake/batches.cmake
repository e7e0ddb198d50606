# How the sources are compiled quickly, also as a part of another project. These settings stay within our folders.

# Headers are read once for several sources: the whole build takes a fraction of the time.
if(NOT DEFINED CMAKE_UNITY_BUILD)
  set(CMAKE_UNITY_BUILD ON)
endif()
set(CMAKE_UNITY_BUILD_BATCH_SIZE 27)  # not that of a parent: only our batches are known to have no names that collide

# Unoptimized builds with g++ spend much of their time on templates, which each batch instantiates again.
get_property(several_configurations GLOBAL PROPERTY GENERATOR_IS_MULTI_CONFIG)
set(clus_quick_build OFF)
if(CMAKE_BUILD_TYPE MATCHES "^(Debug)?$" AND NOT several_configurations AND CMAKE_CXX_COMPILER_ID STREQUAL GNU)
  set(clus_quick_build ON)
  set(CMAKE_UNITY_BUILD_BATCH_SIZE 66)
endif()

# Without optimization, a batch has a section for each of some 40,000 inline functions. MinGW's archiver and linker
# (binutils 2.40) take a time that is quadratic in that number: several minutes for one archive.
get_directory_property(clus_parent_options COMPILE_OPTIONS)
if(MINGW AND CMAKE_CXX_COMPILER_ID STREQUAL GNU
   AND NOT " ${CMAKE_CXX_FLAGS} ${CMAKE_CXX_FLAGS_DEBUG} ${clus_parent_options}" MATCHES "[ ;:]-O")
  add_compile_options("$<$<AND:$<COMPILE_LANGUAGE:CXX>,$<OR:$<CONFIG:>,$<CONFIG:Debug>>>:-Og>")
endif()
