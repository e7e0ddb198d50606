set(sources rules_test.cpp store_test.cpp history_test.cpp watch_test.cpp owners_test.cpp owner_locks_test.cpp random_test.cpp batch_test.cpp
            read_cache_test.cpp sqlite_faults_test.cpp sqlite_files_test.cpp queue_test.cpp folder_lock_test.cpp log_size_test.cpp host_lock_test.cpp
            checkpoint_guard_test.cpp layout_test.cpp read_session_test.cpp sleepers_test.cpp page_cache_test.cpp)

# The other process of processes_test.cpp, which starts it natively and, when told to, under Wine.
add_executable(store_peer peer.cpp)
target_link_libraries(store_peer PRIVATE clus_store clus_options)

if(NOT WIN32)  # starts and kills processes by POSIX; store_peer.exe takes part from there
  list(APPEND sources ../child.cpp abandoned_commit_test.cpp descriptors_test.cpp processes_test.cpp)
else()
  list(APPEND sources readers_windows_test.cpp wake_events_windows_test.cpp)
endif()
clus_test(store_tests SOURCES ${sources} USES clus_store deps::sqlite)
if(NOT WIN32)
  target_compile_definitions(store_tests PRIVATE CLUS_STORE_NATIVE_PEER="$<TARGET_FILE:store_peer>")
  add_dependencies(store_tests store_peer)
  clus_mixed_test(store_tests)
endif()
if(WIN32)  # through clusapi.dll, to cover every file that the library opens
  clus_test(windows_access_tests
    SOURCES windows/access_fixture.cpp windows/import_hook.cpp
            windows/impersonation_test.cpp windows/scanner_test.cpp windows/shared_folder_test.cpp
    USES cluster_fixture)
endif()
if(TARGET clus_store_copy AND CLUSAPI_TLS)
  add_subdirectory(copy)
endif()
if(TARGET clus_store_etcd)
  add_subdirectory(etcd)
endif()
