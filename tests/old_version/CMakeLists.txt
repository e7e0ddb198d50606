# Copies of the library lie beside programs for years: an old one and today's use a state folder at the same time. The old one
# is built from the history of the repository when the tests run.
set_directory_properties(PROPERTIES LABELS long)
if(WIN32 OR CMAKE_CXX_FLAGS MATCHES "-fsanitize")
  return()
endif()
set(old_libraries ${CMAKE_CURRENT_BINARY_DIR})
set(old_library ${old_libraries}/6cacc0e)
find_package(SQLite3 QUIET)  # which it takes from the system; without one it gets today's copy
if(NOT SQLite3_FOUND)
  set(sqlite -DSQLite3_INCLUDE_DIR=${PROJECT_BINARY_DIR}/sqlite -DSQLite3_LIBRARY=$<TARGET_FILE:deps_sqlite>)
endif()
foreach(commit 6cacc0e0be543a5e7ccdb02989d797fbb9aa7163 e3a016d19d961e5c6bc3c569b8d6b513e11cd00e
               f50252679b4ff62d57822e7aca850710972d570e 6ff5efc7d5065cc1bc7535891ebff25fe19f87cd
               3dfd5bdffe0c617077782ac01cd14d58bbc62bcc 8d835bab6d9602f407c721721965dd9bd7911ef7
               5d9674c6a0ebef75e2ce53252e82b5873f9b1151 00aeea47ae802d8d780e487430567a56e10605f2
               82b16a5e157d6729661894448492c077b11f9267)
  string(SUBSTRING ${commit} 0 7 release)
  add_test(NAME old_version.library_${release}
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/build_library.sh ${PROJECT_SOURCE_DIR} ${commit} ${old_libraries}/${release}
            -DCMAKE_C_COMPILER=${CMAKE_C_COMPILER} -DCMAKE_CXX_COMPILER=${CMAKE_CXX_COMPILER} ${sqlite})
  set_tests_properties(old_version.library_${release} PROPERTIES
    FIXTURES_SETUP old_library SKIP_RETURN_CODE 77 TIMEOUT 1800 PROCESSORS 2 COST 200)
endforeach()

add_executable(old_version_neighbour neighbour.cpp random_changes.cpp)
target_link_libraries(old_version_neighbour PRIVATE clusapi clus_options ${CMAKE_DL_LIBS})
target_compile_options(old_version_neighbour PRIVATE ${test_options})

clus_test(old_version_tests SOURCES ../child.cpp indexes_test.cpp large_values_test.cpp neighbours_test.cpp orders_test.cpp real_clusters_test.cpp USES clus_engine clus_public deps::sqlite)
add_dependencies(old_version_tests old_version_neighbour)
target_compile_definitions(old_version_tests PRIVATE
  CLUS_NEIGHBOUR="$<TARGET_FILE:old_version_neighbour>" CLUS_OLD_LIBRARIES="${old_libraries}")
set_tests_properties(old_version_tests PROPERTIES FIXTURES_REQUIRED old_library)

function(clusctl_beside release)
  add_test(NAME old_version.clusctl_${release} COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/clusctl_test.py
    $<TARGET_FILE:clusctl> ${old_libraries}/${release}/bin/clusctl ${old_libraries}/${release}/source ${ARGN})
  set_tests_properties(old_version.clusctl_${release} PROPERTIES FIXTURES_REQUIRED old_library SKIP_RETURN_CODE 77)
endfunction()
if(TARGET clusctl)
  clusctl_beside(f502526 Samples)
  clusctl_beside(6ff5efc Samples NodeStates)
  clusctl_beside(8d835ba Samples NodeStates)
  clusctl_beside(5d9674c)
  clusctl_beside(00aeea4)
endif()

if(TARGET clusnode)
  add_test(NAME old_version.site
    COMMAND python3 -B ${PROJECT_SOURCE_DIR}/tests/node/loopback_site.py python3 -B ${PROJECT_SOURCE_DIR}/tests/node/renewing.py
            $<TARGET_FILE:old_version_tests> --gtest_filter=*SharedOrders*/e3a016d:*LargeValues.*_go_on*/e3a016d:RealClusters.*)
  set_tests_properties(old_version.site PROPERTIES
    FIXTURES_REQUIRED old_library SKIP_RETURN_CODE 77 ENVIRONMENT CLUSAPI_BIN=$<TARGET_FILE_DIR:clusnode>)
  add_test(NAME old_version.site_update COMMAND python3 -B ${PROJECT_SOURCE_DIR}/tests/node/update_test.py)
  set_tests_properties(old_version.site_update PROPERTIES FIXTURES_REQUIRED old_library SKIP_RETURN_CODE 77
    ENVIRONMENT "CLUSAPI_BIN=$<TARGET_FILE_DIR:clusnode>;CLUS_RELEASE=${old_libraries}/e3a016d/bin")
  add_test(NAME old_version.real_update COMMAND python3 -B ${PROJECT_SOURCE_DIR}/tests/node/real_update_test.py)
  set_tests_properties(old_version.real_update PROPERTIES FIXTURES_REQUIRED old_library SKIP_RETURN_CODE 77
    ENVIRONMENT "CLUSAPI_BIN=$<TARGET_FILE_DIR:clusnode>;CLUS_RELEASE=${old_libraries}/f502526/bin")
  add_test(NAME old_version.real_rolling_update COMMAND python3 -B ${PROJECT_SOURCE_DIR}/tests/node/real_rolling_update_test.py)
  set_tests_properties(old_version.real_rolling_update PROPERTIES FIXTURES_REQUIRED old_library SKIP_RETURN_CODE 77
    ENVIRONMENT "CLUSAPI_BIN=$<TARGET_FILE_DIR:clusnode>;CLUS_RELEASE=${old_libraries}/6ff5efc/bin")
  foreach(release 3dfd5bd 8d835ba 5d9674c 00aeea4)
    add_test(NAME old_version.real_fencing_update_${release}
      COMMAND python3 -B ${PROJECT_SOURCE_DIR}/tests/node/real_fencing_update_test.py)
    set_tests_properties(old_version.real_fencing_update_${release} PROPERTIES FIXTURES_REQUIRED old_library SKIP_RETURN_CODE 77
      ENVIRONMENT "CLUSAPI_BIN=$<TARGET_FILE_DIR:clusnode>;CLUS_RELEASE=${old_libraries}/${release}/bin")
  endforeach()
  set_property(TEST old_version.real_fencing_update_5d9674c old_version.real_fencing_update_00aeea4
    APPEND PROPERTY ENVIRONMENT CLUS_RELEASE_RECORDS_STARTS=1)
  add_test(NAME old_version.real_owed_stop_update COMMAND python3 -B ${PROJECT_SOURCE_DIR}/tests/node/real_owed_stop_update_test.py)
  set_tests_properties(old_version.real_owed_stop_update PROPERTIES FIXTURES_REQUIRED old_library SKIP_RETURN_CODE 77
    ENVIRONMENT "CLUSAPI_BIN=$<TARGET_FILE_DIR:clusnode>;CLUS_RELEASE=${old_libraries}/00aeea4/bin")
  add_test(NAME old_version.real_takeover_update COMMAND python3 -B ${PROJECT_SOURCE_DIR}/tests/node/real_takeover_update_test.py)
  set_tests_properties(old_version.real_takeover_update PROPERTIES FIXTURES_REQUIRED old_library SKIP_RETURN_CODE 77
    ENVIRONMENT "CLUSAPI_BIN=$<TARGET_FILE_DIR:clusnode>;CLUS_RELEASE=${old_libraries}/82b16a5/bin")
  add_test(NAME old_version.site_recovery COMMAND python3 -B ${PROJECT_SOURCE_DIR}/tests/node/recovery_test.py -k old_machines)
  set_tests_properties(old_version.site_recovery PROPERTIES FIXTURES_REQUIRED old_library SKIP_RETURN_CODE 77
    ENVIRONMENT "CLUSAPI_BIN=$<TARGET_FILE_DIR:clusnode>;CLUS_OLD_LIBRARY=${old_libraries}/e3a016d/bin")
endif()

add_test(NAME old_version.campaign
  COMMAND ${PROJECT_SOURCE_DIR}/tests/campaign/run.sh disk $<TARGET_FILE:state_campaign> 6)
set_tests_properties(old_version.campaign PROPERTIES
  FIXTURES_REQUIRED old_library SKIP_RETURN_CODE 77
  ENVIRONMENT "CLUS_OLD_LIBRARY=${old_library}/bin")

if(IS_DIRECTORY /dev/shm)  # who dies here leaves the system alive: the disk would only take time
  set_property(TEST old_version_tests old_version.campaign APPEND PROPERTY ENVIRONMENT TMPDIR=/dev/shm)
endif()
