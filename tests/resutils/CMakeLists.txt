# Every function of resutils, against the shared libraries that a program gets.
if(WIN32)
  set(services services_windows_test.cpp)
else()
  set(services services_posix_test.cpp)
endif()
clus_test(resutils_tests
  SOURCES encryption_test.cpp formats_test.cpp lists_test.cpp objects_test.cpp roles_test.cpp
          shared_volumes_test.cpp tables_test.cpp texts_test.cpp undocumented_test.cpp values_test.cpp workers_test.cpp
          ${services}
  USES resutils cluster_fixture ${CMAKE_DL_LIBS})

file(STRINGS ${PROJECT_SOURCE_DIR}/tests/data/resutils-exports.tsv unknown REGEX "\tunknown\t")
if(CMAKE_SIZEOF_VOID_P EQUAL 4)  # tests/abi/msvc calls the others, with arguments of the right size
  list(FILTER unknown INCLUDE REGEX "\tunknown$")
endif()
list(TRANSFORM unknown REPLACE "^([^\t]+).*" "\"\\1\"")
list(JOIN unknown ",\n" unknown)
file(CONFIGURE OUTPUT without_prototype.inc CONTENT "${unknown}\n")
target_include_directories(resutils_tests PRIVATE ${CMAKE_CURRENT_BINARY_DIR})

if(WIN32)
  add_executable(idle_service idle_service.c)
  add_dependencies(resutils_tests idle_service)
else()
  file(CONFIGURE OUTPUT without_openssl/libcrypto.so.3 CONTENT "")
  add_test(NAME resutils_tests.without_openssl
    COMMAND resutils_tests --gtest_also_run_disabled_tests --gtest_filter=*without_openssl*)
  set_tests_properties(resutils_tests.without_openssl PROPERTIES
    ENVIRONMENT LD_LIBRARY_PATH=${CMAKE_CURRENT_BINARY_DIR}/without_openssl)
endif()
