# Finds the dependencies, each as one target deps::<name> that exists only if it was found, and decides which parts are
# built. A target that a parent project has defined wins over a search. scripts/versions has the versions.
find_package(Threads REQUIRED)
include(${CMAKE_CURRENT_LIST_DIR}/header_libraries.cmake)

if(MINGW)
  include(CheckCXXSourceCompiles)
  check_cxx_source_compiles("#include <mutex>\nint main() { std::mutex mutex; }" CLUS_HAS_MUTEX)
  if(NOT CLUS_HAS_MUTEX)
    unset(CLUS_HAS_MUTEX CACHE)
    message(FATAL_ERROR "${CMAKE_CXX_COMPILER} has no std::mutex. Use MinGW's POSIX thread model, such as "
      "x86_64-w64-mingw32-g++-posix.")
  endif()
endif()
if(CMAKE_CROSSCOMPILING)  # before the host's folders, which a toolchain file need not exclude
  list(APPEND CMAKE_INCLUDE_PATH ${CMAKE_C_IMPLICIT_INCLUDE_DIRECTORIES})
  list(APPEND CMAKE_LIBRARY_PATH ${CMAKE_C_IMPLICIT_LINK_DIRECTORIES})
endif()
if(CLUSAPI_CROSS_TRIPLET)  # set by our toolchain files
  include(${CMAKE_CURRENT_LIST_DIR}/cross_dependencies.cmake)
endif()

# clus_compiled_library(<name> <target> <arguments of find_package>...) creates deps::<name>, if there is such a library.
function(clus_compiled_library name target)
  if(TARGET deps::${name})
    return()
  endif()
  if(NOT TARGET ${target})
    find_package(${ARGN} QUIET)
    if(NOT ${ARGV2}_FOUND)  # OpenSSL's targets exist even if it is too old
      return()
    endif()
  endif()
  add_library(deps_${name} INTERFACE)
  target_link_libraries(deps_${name} INTERFACE ${target})
  add_library(deps::${name} ALIAS deps_${name})
endfunction()

# clus_plain_library(<name> <header> [<library name>...]) creates deps_<name> for one without a CMake package.
function(clus_plain_library name header)
  string(TOUPPER CLUSAPI_${name} prefix)
  find_path(${prefix}_HEADERS ${header} HINTS ${CLUSAPI_HEADERS})
  if(ARGN)
    find_library(${prefix}_LIBRARY NAMES ${ARGN} NAMES_PER_DIR)
  endif()
  mark_as_advanced(${prefix}_HEADERS ${prefix}_LIBRARY)
  if(${prefix}_HEADERS AND (${prefix}_LIBRARY OR NOT ARGN))
    add_library(deps_${name} INTERFACE)
    target_include_directories(deps_${name} SYSTEM INTERFACE ${${prefix}_HEADERS})
    target_link_libraries(deps_${name} INTERFACE ${${prefix}_LIBRARY})
  endif()
endfunction()

# ---- the library ------------------------------------------------------------------------------------------------------
clus_header_library(json nlohmann_json nlohmann/json.hpp nlohmann_json::nlohmann_json)

clus_header_library(asio Boost boost/asio.hpp Boost::asio Boost::headers)
if(TARGET deps::asio)
  add_library(deps_boost INTERFACE)  # Boost's other headers, which need no library of the system
  add_library(deps::boost ALIAS deps_boost)
  target_link_libraries(deps_boost INTERFACE deps_headers)
  target_link_libraries(deps_asio INTERFACE deps_boost Threads::Threads)
  if(WIN32)
    target_link_libraries(deps_asio INTERFACE ws2_32 mswsock)
    target_compile_definitions(deps_boost INTERFACE BOOST_ALL_NO_LIB)  # or Visual C++ links libboost_date_time
  endif()
endif()
if(clus_asio_target STREQUAL "Boost::asio")  # Boost's own CMake build has an include folder for each library
  foreach(target Boost::algorithm Boost::beast Boost::nowide Boost::property_tree Boost::uuid)
    if(TARGET ${target})
      target_include_directories(deps_headers SYSTEM INTERFACE $<TARGET_PROPERTY:${target},INTERFACE_INCLUDE_DIRECTORIES>)
    endif()
  endforeach()
endif()

clus_header_library(fmt fmt fmt/format.h fmt::fmt-header-only fmt::fmt)  # first, or spdlog's package would choose one
clus_header_library(spdlog spdlog spdlog/spdlog.h spdlog::spdlog_header_only spdlog::spdlog)
set(definitions "")
if(clus_spdlog_target)
  get_target_property(definitions ${clus_spdlog_target} INTERFACE_COMPILE_DEFINITIONS)
endif()
set(library_needs asio json spdlog zlib)
if(TARGET deps::spdlog)
  target_compile_definitions(deps_spdlog INTERFACE FMT_HEADER_ONLY SPDLOG_HEADER_ONLY SPDLOG_NO_TLS)
endif()
if(EXISTS "${clus_spdlog_headers}/spdlog/fmt/bundled/format.h" AND NOT definitions MATCHES "SPDLOG_FMT_EXTERNAL")
  set(clus_fmt_is_bundled ON)
else()
  set(clus_fmt_is_bundled OFF)
  list(APPEND library_needs fmt)
  if(TARGET deps::spdlog)
    target_compile_definitions(deps_spdlog INTERFACE SPDLOG_FMT_EXTERNAL)
  endif()
endif()

block()
  if(CLUSAPI_ZLIB)  # the archive
    set(ZLIB_LIBRARY ${CLUSAPI_ZLIB})
  endif()
  foreach(target ZLIB::ZLIBSTATIC ZLIB::ZLIB zlibstatic)  # the last is that of zlib's own build before 1.3.2
    if(TARGET ${target})
      clus_compiled_library(zlib ${target})
    endif()
  endforeach()
  if(MINGW AND NOT DEFINED ZLIB_USE_STATIC_LIBS)  # an import library would make users copy a second DLL
    set(ZLIB_USE_STATIC_LIBS ON)
    clus_compiled_library(zlib ZLIB::ZLIB ZLIB)
    set(ZLIB_USE_STATIC_LIBS OFF)
  endif()
  clus_compiled_library(zlib ZLIB::ZLIB ZLIB)
endblock()

clus_part(clus_with_library "the library" NEEDS ${library_needs})
include(${CMAKE_CURRENT_LIST_DIR}/sqlite.cmake)

# ---- the optional parts -----------------------------------------------------------------------------------------------
if(CLUSAPI_SAMPLES)
  clus_header_library(cli CLI11 CLI/CLI.hpp CLI11::CLI11)
  if(clus_cli_target)  # the package of vcpkg is a compiled library
    target_link_libraries(deps_cli INTERFACE ${clus_cli_target})
  endif()
endif()
if(CLUSAPI_TLS)
  clus_compiled_library(openssl OpenSSL::SSL OpenSSL 3.0)
endif()
if(CLUSAPI_TESTS)
  clus_compiled_library(gtest GTest::gtest GTest)
  clus_compiled_library(gtest_main GTest::gtest_main GTest)
endif()

clus_part(clus_with_samples "the console caller and samples" OPTIONS CLUSAPI_SAMPLES)
clus_part(clus_with_clusctl clusctl OPTIONS CLUSAPI_SAMPLES NEEDS cli)
clus_part(clus_with_tls "the network module" OPTIONS CLUSAPI_TLS NEEDS openssl)

set(clus_with_clusnode OFF)
if(CMAKE_SYSTEM_NAME STREQUAL Linux)
  if(CLUSAPI_TLS AND (CLUSAPI_SAMPLES OR CLUSAPI_TESTS OR CLUSAPI_FUZZ))
    # For gRPC to etcd. An archive of nghttp2 is preferred: then clusnode runs without it.
    clus_plain_library(nghttp2 nghttp2/nghttp2.h libnghttp2.a nghttp2)
    clus_plain_library(protozero protozero/pbf_reader.hpp)
    # For netlink and for systemd. Both are under the LGPL, so they stay shared libraries.
    clus_plain_library(mnl libmnl/libmnl.h mnl)
    clus_plain_library(systemd systemd/sd-bus.h systemd)
  endif()
  if(CLUSAPI_TLS AND NOT CLUSAPI_SAMPLES AND (CLUSAPI_TESTS OR CLUSAPI_FUZZ))  # otherwise it goes with clusnode
    set(clus_etcd_options CLUSAPI_TLS)
    if(CLUSAPI_TESTS STREQUAL "AUTO" AND NOT CLUSAPI_FUZZ)  # only the tests would use it, and nobody asked for them
      list(PREPEND clus_etcd_options CLUSAPI_TESTS)
    endif()
    clus_part(clus_with_etcd "the etcd store" OPTIONS ${clus_etcd_options} NEEDS openssl nghttp2 protozero)
  endif()
  if(TARGET deps_openssl AND TARGET deps_nghttp2 AND TARGET deps_protozero)  # the etcd store needs all three
    add_library(deps::nghttp2 ALIAS deps_nghttp2)
    add_library(deps::protozero ALIAS deps_protozero)
  endif()
  foreach(name mnl systemd)
    if(TARGET deps_${name})
      add_library(deps::${name} ALIAS deps_${name})
    endif()
  endforeach()
  clus_part(clus_with_clusnode clusnode OPTIONS CLUSAPI_TLS CLUSAPI_SAMPLES NEEDS openssl cli nghttp2 protozero mnl systemd)
endif()

clus_part(clus_with_tests "the tests" OPTIONS CLUSAPI_TESTS NEEDS gtest)
if(clus_with_tests)
  find_package(Python3 3.9 COMPONENTS Interpreter QUIET)
  if(NOT Python3_FOUND)
    clus_leave_out("the tests in Python" "needs Python 3.9 (python3)")
  endif()
endif()
if(CLUSAPI_BENCH)
  clus_compiled_library(benchmark benchmark::benchmark benchmark)
  clus_part(clus_with_bench "the benchmarks" OPTIONS CLUSAPI_BENCH NEEDS benchmark)
endif()

# From here on these options are ON or OFF. The cache keeps AUTO, so a package that is installed later is found.
set(CLUSAPI_SAMPLES ${clus_with_samples})
set(CLUSAPI_TLS ${clus_with_tls})
set(CLUSAPI_TESTS ${clus_with_tests})
