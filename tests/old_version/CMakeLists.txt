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
# A release stays while it is the last, or a test needs the trait that is named here.
set(commits
  6cacc0e0be543a5e7ccdb02989d797fbb9aa7163   # 0.1.0, release 1: knows only state folders
  e3a016d19d961e5c6bc3c569b8d6b513e11cd00e   # 0.1.0, release 2: has sites, but no real clusters
  f50252679b4ff62d57822e7aca850710972d570e   # 0.1.0, release 3: has no site votes and no conditional faults
  6ff5efc7d5065cc1bc7535891ebff25fe19f87cd   # 0.2.0: the first to maintain indexes; has no role history
  3dfd5bdffe0c617077782ac01cd14d58bbc62bcc   # 0.3.0: fences without fence requests, and records no starts
  00aeea47ae802d8d780e487430567a56e10605f2   # 0.6.0: has fence requests, but its locks lack NotesStops
  82b16a5e157d6729661894448492c077b11f9267)  # 0.7.0: the last; its runner keeps no stop list
foreach(commit IN LISTS commits)
  string(SUBSTRING ${commit} 0 7 release)
  add_test(NAME old_version.library_${release}
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/build_library.sh ${PROJECT_SOURCE_DIR} ${commit} ${old_libraries}/${release}
            -DCMAKE_C_COMPILER=${CMAKE_C_COMPILER} -DCMAKE_CXX_COMPILER=${CMAKE_CXX_COMPILER} ${sqlite})
  set_tests_properties(old_version.library_${release} PROPERTIES
    FIXTURES_SETUP old_library_${release} SKIP_RETURN_CODE 77 TIMEOUT 1800 PROCESSORS 2 COST 200)
endforeach()

add_executable(old_version_neighbour neighbour.cpp random_changes.cpp)
target_link_libraries(old_version_neighbour PRIVATE clusapi clus_options ${CMAKE_DL_LIBS})
target_compile_options(old_version_neighbour PRIVATE ${test_options})

clus_test(old_version_tests SOURCES ../child.cpp indexes_test.cpp large_values_test.cpp neighbours_test.cpp orders_test.cpp real_clusters_test.cpp USES clus_engine clus_public deps::sqlite)
add_dependencies(old_version_tests old_version_neighbour)
target_compile_definitions(old_version_tests PRIVATE
  CLUS_NEIGHBOUR="$<TARGET_FILE:old_version_neighbour>" CLUS_OLD_LIBRARIES="${old_libraries}")
set_tests_properties(old_version_tests PROPERTIES
  FIXTURES_REQUIRED "old_library_6cacc0e;old_library_e3a016d;old_library_f502526;old_library_6ff5efc")

function(clusctl_beside release)
  add_test(NAME old_version.clusctl_${release} COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/clusctl_test.py
    $<TARGET_FILE:clusctl> ${old_libraries}/${release}/bin/clusctl ${old_libraries}/${release}/source ${ARGN})
  set_tests_properties(old_version.clusctl_${release} PROPERTIES FIXTURES_REQUIRED old_library_${release} SKIP_RETURN_CODE 77)
endfunction()
if(TARGET clusctl)
  clusctl_beside(f502526 Samples)
  clusctl_beside(6ff5efc Samples NodeStates)
  clusctl_beside(82b16a5)
endif()

# update_from(<release> <name> <script in tests/node> [<variable>=<value>...])
function(update_from release name script)
  add_test(NAME old_version.${name} COMMAND python3 -B ${PROJECT_SOURCE_DIR}/tests/node/${script})
  set(variables CLUSAPI_BIN=$<TARGET_FILE_DIR:clusnode> CLUS_RELEASE=${old_libraries}/${release}/bin ${ARGN})
  set_tests_properties(old_version.${name} PROPERTIES
    FIXTURES_REQUIRED old_library_${release} SKIP_RETURN_CODE 77 ENVIRONMENT "${variables}")
endfunction()
if(TARGET clusnode)
  add_test(NAME old_version.site
    COMMAND python3 -B ${PROJECT_SOURCE_DIR}/tests/node/loopback_site.py python3 -B ${PROJECT_SOURCE_DIR}/tests/node/renewing.py
            $<TARGET_FILE:old_version_tests> --gtest_filter=*SharedOrders*/e3a016d:*LargeValues.*_go_on*/e3a016d:RealClusters.*)
  set_tests_properties(old_version.site PROPERTIES
    FIXTURES_REQUIRED old_library_e3a016d SKIP_RETURN_CODE 77 ENVIRONMENT CLUSAPI_BIN=$<TARGET_FILE_DIR:clusnode>)
  update_from(e3a016d site_update update_test.py)
  update_from(f502526 real_update real_update_test.py)
  update_from(6ff5efc real_rolling_update real_rolling_update_test.py)
  update_from(3dfd5bd real_fencing_update_3dfd5bd real_fencing_update_test.py)
  update_from(00aeea4 real_fencing_update_00aeea4 real_fencing_update_test.py CLUS_RELEASE_RECORDS_STARTS=1)
  update_from(00aeea4 real_owed_stop_update real_owed_stop_update_test.py)
  update_from(82b16a5 real_fencing_update_82b16a5 real_fencing_update_test.py CLUS_RELEASE_RECORDS_STARTS=1)
  update_from(82b16a5 real_takeover_update real_takeover_update_test.py)
  add_test(NAME old_version.site_recovery COMMAND python3 -B ${PROJECT_SOURCE_DIR}/tests/node/recovery_test.py -k old_machines)
  set_tests_properties(old_version.site_recovery PROPERTIES FIXTURES_REQUIRED old_library_e3a016d SKIP_RETURN_CODE 77
    ENVIRONMENT "CLUSAPI_BIN=$<TARGET_FILE_DIR:clusnode>;CLUS_OLD_LIBRARY=${old_libraries}/e3a016d/bin")
endif()

add_test(NAME old_version.campaign
  COMMAND ${PROJECT_SOURCE_DIR}/tests/campaign/run.sh disk $<TARGET_FILE:state_campaign> 6)
set_tests_properties(old_version.campaign PROPERTIES
  FIXTURES_REQUIRED old_library_6cacc0e SKIP_RETURN_CODE 77
  ENVIRONMENT "CLUS_OLD_LIBRARY=${old_library}/bin")

if(IS_DIRECTORY /dev/shm)  # who dies here leaves the system alive: the disk would only take time
  set_property(TEST old_version_tests old_version.campaign APPEND PROPERTY ENVIRONMENT TMPDIR=/dev/shm)
endif()
