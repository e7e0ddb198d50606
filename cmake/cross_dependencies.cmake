# deps::openssl, deps::gtest, deps::gtest_main and deps::benchmark for our toolchain files, from the cache that
# scripts/cross-dependencies fills. A part of dependencies.cmake.
set(triplet ${CLUSAPI_CROSS_TRIPLET})
if(NOT (CLUSAPI_TESTS OR CLUSAPI_BENCH OR CLUSAPI_TLS))
  return()
endif()
set(recipe ${CMAKE_CURRENT_LIST_DIR}/../scripts/cross-dependencies)
execute_process(COMMAND ${recipe} where ${triplet}
  OUTPUT_VARIABLE cache OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)

# The folder's name changes with the recipe, so a changed recipe configures again.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${recipe} ${CMAKE_CURRENT_LIST_DIR}/../scripts/versions)

# cross_library(<name> <libraries>) is the target deps_<name>. The library is built when the first target that uses it is, so a
# build of the DLL alone builds none of them. Where it is in the cache already, that step takes milliseconds.
function(cross_library name)
  add_custom_target(deps_build_${name} COMMAND ${recipe} build ${triplet} ${name} VERBATIM)
  add_library(deps_${name} INTERFACE)
  add_dependencies(deps_${name} deps_build_${name})
  target_include_directories(deps_${name} SYSTEM INTERFACE ${cache}/${name}/include)
  target_link_directories(deps_${name} INTERFACE ${cache}/${name}/lib)
  target_link_libraries(deps_${name} INTERFACE ${ARGN})
endfunction()

include(${CMAKE_CURRENT_LIST_DIR}/pinned.cmake)
clus_pinned(googletest_folder)
set(clus_package_gtest "the source of GoogleTest (googletest)")
if(CLUSAPI_TESTS AND NOT TARGET GTest::gtest AND EXISTS ${googletest_folder}/CMakeLists.txt)
  cross_library(googletest gtest Threads::Threads)
  add_library(deps_gtest ALIAS deps_googletest)
  add_library(deps::gtest ALIAS deps_googletest)
  add_library(deps_gtest_main INTERFACE)
  target_link_libraries(deps_gtest_main INTERFACE gtest_main deps_googletest)
  add_library(deps::gtest_main ALIAS deps_gtest_main)
endif()

if(CLUSAPI_BENCH AND NOT TARGET benchmark::benchmark)
  cross_library(benchmark benchmark shlwapi Threads::Threads)
  target_compile_definitions(deps_benchmark INTERFACE BENCHMARK_STATIC_DEFINE)
  add_library(deps::benchmark ALIAS deps_benchmark)
endif()

if(CLUSAPI_TLS AND NOT TARGET OpenSSL::SSL)
  cross_library(openssl ssl crypto ws2_32 crypt32)
  add_library(deps::openssl ALIAS deps_openssl)
  if(NOT CLUSAPI_LICENSE_OPENSSL)  # its source is not fetched yet, and has this same text
    set(CLUSAPI_LICENSE_OPENSSL /usr/share/common-licenses/Apache-2.0)
    if(NOT EXISTS ${CLUSAPI_LICENSE_OPENSSL})
      unset(CLUSAPI_LICENSE_OPENSSL)
    endif()
  endif()
endif()
