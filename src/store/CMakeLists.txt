if(WIN32)
  set(system sqlite/file_windows.cpp sqlite/state_folder_windows.cpp sqlite/vfs_windows.cpp sqlite/wake_events_windows.cpp)
else()
  set(system sqlite/file_posix.cpp sqlite/state_folder_posix.cpp sqlite/fork_posix.cpp
             sqlite/vfs_posix.cpp sqlite/wal_index.cpp sqlite/range_locks.cpp)
endif()

clus_layer(store
  SOURCES open.cpp open_folder.cpp rules.cpp history.cpp read_only_store.cpp read_session.cpp sqlite/snapshot.cpp
          memory/memory_store.cpp memory/memory_owners.cpp
          sqlite/sqlite_store.cpp sqlite/watch.cpp sqlite/tables.cpp sqlite/row_check.cpp sqlite/batch.cpp sqlite/schema.cpp
          sqlite/checkpoint_guard.cpp sqlite/layout.cpp sqlite/sleepers.cpp sqlite/page_cache.cpp
          sqlite/database.cpp sqlite/failure.cpp sqlite/read_cache.cpp sqlite/revision_page.cpp sqlite/shared_page.cpp sqlite/queue.cpp
          sqlite/state_folder.cpp sqlite/folder_lock.cpp sqlite/host_lock.cpp sqlite/owner_locks.cpp ${system}
  USES clus_base
  HIDES deps::sqlite)
set_source_files_properties(open_folder.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
