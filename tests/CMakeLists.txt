# A folder mirrors one of src/; each is one test program.
add_subdirectory(abi)

# GoogleTest's header takes longer to read than most tests do: it is read once. For the same reason tests are neither
# optimised nor watched for undefined behaviour and use after scope; what they test is.
add_executable(tests_pch EXCLUDE_FROM_ALL pch.cpp)
target_link_libraries(tests_pch PRIVATE clus_options deps::gtest_main)
set(test_options -O0 -g1)
if(WIN32)  # whose linker takes long for each of the small functions that are not inlined
  set(test_options -Og -g1)
endif()
if(CMAKE_CXX_FLAGS MATCHES "undefined")
  list(APPEND test_options -fno-sanitize=undefined -fno-sanitize-address-use-after-scope)
endif()
target_compile_options(tests_pch PRIVATE ${test_options})
target_precompile_headers(tests_pch PRIVATE
  <gtest/gtest.h> <algorithm> <functional> <map> <memory> <optional> <set> <string> <variant> <vector>)

# clus_test(<name> SOURCES <files> USES <libraries>)
function(clus_test name)
  cmake_parse_arguments(TEST "" "" "SOURCES;USES" ${ARGN})
  add_executable(${name} ${TEST_SOURCES})
  target_link_libraries(${name} PRIVATE ${TEST_USES} clus_options deps::gtest_main)
  target_compile_options(${name} PRIVATE ${test_options})
  target_precompile_headers(${name} REUSE_FROM tests_pch)
  add_test(NAME ${name} COMMAND ${name})
endfunction()

# Those tests of a program that play together with one of the Windows build, under Wine. The test preset `mixed` says where it is.
function(clus_mixed_test name)
  if(CMAKE_CROSSCOMPILING)
    return()
  endif()
  add_test(NAME mixed.${name} COMMAND ${name} --gtest_filter=*/foreign*)
  set_tests_properties(mixed.${name} PROPERTIES LABELS mixed)
  if(IS_DIRECTORY /dev/shm)
    set_tests_properties(mixed.${name} PROPERTIES ENVIRONMENT TMPDIR=/dev/shm)
  endif()
endfunction()

add_subdirectory(api)
add_subdirectory(base)
add_subdirectory(campaign)
add_subdirectory(config)
add_subdirectory(lifecycle)
if(CLUSAPI_SAMPLES)
  add_subdirectory(samples)
  add_subdirectory(tools)
endif()
if(CLUSAPI_INSTALL AND NOT CMAKE_CROSSCOMPILING)
  add_subdirectory(consumers)
  add_subdirectory(packages)
endif()
add_subdirectory(failover)
add_subdirectory(membership)
add_subdirectory(model)
add_subdirectory(net)
if(TARGET clusnode)
  add_subdirectory(keeper)
  add_subdirectory(node)
endif()
add_subdirectory(notify)
add_subdirectory(old_version)
add_subdirectory(python)
add_subdirectory(setup)
add_subdirectory(sim)
add_subdirectory(store)
add_subdirectory(stress)

# What the thread sanitizer runs: the preset `tsan` has the same list.
add_custom_target(thread_tests
  DEPENDS api_stress api_tests base_tests follow_tests lifecycle_tests net_tests notify_tests setup_tests store_tests
          two_copies_tests)
if(TARGET store_copy_tests)
  add_dependencies(thread_tests store_copy_tests)
endif()

# Of a second build for the same system nothing else is tested: what programs call and see.
get_property(targets DIRECTORY abi PROPERTY BUILDSYSTEM_TARGETS)
add_custom_target(abi_tests DEPENDS ${targets})
add_custom_target(interface_tests DEPENDS abi_tests api_tests state_folder_tests c_caller_test)
if(CLUSAPI_SAMPLES)
  get_property(targets DIRECTORY ${PROJECT_SOURCE_DIR}/tools/programs PROPERTY BUILDSYSTEM_TARGETS)
  add_dependencies(interface_tests ${targets} clusctl lifecycle_guest make_group)
endif()

# What no test runs under sanitizers is built there only when it is asked for.
foreach(target clusnode clus_node node_tests site_program skewed_clock net_etcd_tests store_etcd_tests)
  if(TARGET ${target} AND CMAKE_CXX_FLAGS MATCHES "-fsanitize")
    set_target_properties(${target} PROPERTIES EXCLUDE_FROM_ALL ON)
  endif()
endforeach()
