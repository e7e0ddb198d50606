# What the library is to processes that load it, share its state and die. The programs that load it by name do not link
# it: another copy of its names would win over those of the copy that is looked at.
if(WIN32)
  add_library(lifecycle_measure STATIC measure_windows.c)
  target_link_libraries(lifecycle_measure PUBLIC psapi)
else()
  add_library(lifecycle_measure STATIC measure_posix.c)
  target_link_libraries(lifecycle_measure PUBLIC ${CMAKE_DL_LIBS} Threads::Threads)
endif()
target_link_libraries(lifecycle_measure PRIVATE clus_options)

if(clus_sqlite_is_hidden AND NOT WIN32)  # where a library finds its functions by the name of their DLL, too
  add_executable(own_sqlite_test own_sqlite_test.c)
  target_link_libraries(own_sqlite_test PRIVATE clusapi clus_options)
  add_test(NAME own_sqlite_test COMMAND own_sqlite_test)
  set_tests_properties(own_sqlite_test PROPERTIES ENVIRONMENT CLUSAPI_STATE_DIR=${CMAKE_CURRENT_BINARY_DIR}/own_sqlite_state
    FIXTURES_REQUIRED own_sqlite_state)
  add_test(NAME own_sqlite_begins_anew COMMAND ${CMAKE_COMMAND} -E rm -rf own_sqlite_state)  # of a run that has failed
  set_tests_properties(own_sqlite_begins_anew PROPERTIES FIXTURES_SETUP own_sqlite_state)
elseif(NOT WIN32)
  add_test(NAME own_sqlite_test COMMAND ${CMAKE_COMMAND} -E echo "skipped: the library shares the system's SQLite")
  set_tests_properties(own_sqlite_test PROPERTIES SKIP_REGULAR_EXPRESSION "^skipped")
endif()

add_library(lifecycle_empty SHARED empty_library.cpp)
target_link_libraries(lifecycle_empty PRIVATE clus_options)
set_target_properties(lifecycle_empty PROPERTIES PREFIX "")

add_executable(unload_test unload_test.c)
target_link_libraries(unload_test PRIVATE lifecycle_measure clus_options clus_public)
add_dependencies(unload_test clusapi lifecycle_empty)
if(WIN32)  # by name, as a user does it; they lie beside the program
  add_test(NAME unload_test COMMAND unload_test $<TARGET_FILE_NAME:clusapi> $<TARGET_FILE_NAME:lifecycle_empty>)
else()
  add_test(NAME unload_test COMMAND unload_test $<TARGET_FILE:clusapi> $<TARGET_FILE:lifecycle_empty>)
endif()
add_executable(left_open_test left_open_test.c)
target_link_libraries(left_open_test PRIVATE lifecycle_measure clus_options clus_public)
add_dependencies(left_open_test clusapi)
if(WIN32)
  add_test(NAME left_open_test COMMAND left_open_test $<TARGET_FILE_NAME:clusapi> left_open_state)
else()
  add_test(NAME left_open_test COMMAND left_open_test $<TARGET_FILE:clusapi> left_open_state)
endif()
if(WIN32)  # neither our header nor our import library
  add_executable(old_caller_test old_caller_test.c)
  target_link_libraries(old_caller_test PRIVATE lifecycle_measure clus_options -lclusapi)
  add_dependencies(old_caller_test clusapi)
  add_test(NAME old_caller_test COMMAND old_caller_test old_caller_state)
endif()
set_tests_properties(unload_test PROPERTIES LABELS "long;no-sanitizer")  # whose runtime has threads and memory of its own
set_tests_properties(left_open_test PROPERTIES LABELS no-sanitizer)

if(NOT WIN32)  # whose library has an allocator of its own
  clus_test(short_memory_tests SOURCES short_memory_test.cpp USES clusapi clus_store lifecycle_measure)
  set_tests_properties(short_memory_tests PROPERTIES LABELS no-sanitizer)
endif()

# ---- processes and copies that share a state folder ----------------------------------------------------------------
add_executable(lifecycle_guest guest.cpp)
target_link_libraries(lifecycle_guest PRIVATE clusapi lifecycle_measure clus_options)

set(sources ../child.cpp processes_test.cpp touched_files_test.cpp)
if(NOT WIN32)  # fork(), SIGSTOP, and a folder that is renamed while it is open
  list(APPEND sources fork_test.cpp restore_test.cpp snapshot_test.cpp)
endif()
clus_test(lifecycle_tests SOURCES ${sources} USES clusapi lifecycle_measure deps::sqlite)
clus_test(kill_tests SOURCES ../child.cpp kill_test.cpp USES clusapi lifecycle_measure)
clus_test(follow_tests SOURCES ../child.cpp follow_test.cpp USES clusapi lifecycle_measure)
set_tests_properties(kill_tests follow_tests PROPERTIES LABELS "long")
set_target_properties(kill_tests follow_tests PROPERTIES LABELS long)
clus_mixed_test(lifecycle_tests)
clus_mixed_test(follow_tests)
foreach(tests lifecycle_tests kill_tests follow_tests)
  if(WIN32)  # it lies beside the program
    target_compile_definitions(${tests} PRIVATE CLUS_LIFECYCLE_NATIVE_GUEST="lifecycle_guest.exe")
  else()
    target_compile_definitions(${tests} PRIVATE CLUS_LIFECYCLE_NATIVE_GUEST="$<TARGET_FILE:lifecycle_guest>")
  endif()
  add_dependencies(${tests} lifecycle_guest)
  if(IS_DIRECTORY /dev/shm AND NOT WIN32)  # who dies here leaves the system alive: the disk would only take time
    set_tests_properties(${tests} PROPERTIES ENVIRONMENT TMPDIR=/dev/shm)
  endif()
endforeach()

clus_test(two_copies_tests SOURCES two_copies_test.cpp USES lifecycle_measure clus_public)
target_compile_definitions(two_copies_tests PRIVATE CLUS_LIBRARY="$<TARGET_FILE:clusapi>"
  CLUS_LIBRARY_SUFFIX="${CMAKE_SHARED_LIBRARY_SUFFIX}")
add_dependencies(two_copies_tests clusapi)

clus_test(copied_library_tests SOURCES copied_library_test.cpp USES lifecycle_measure clus_public)
target_compile_definitions(copied_library_tests PRIVATE CLUS_LIBRARY="$<TARGET_FILE:clusapi>")
add_dependencies(copied_library_tests clusapi)

if(NOT WIN32)
  add_test(NAME full_disk_test
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/full_disk_test.sh $<TARGET_FILE:lifecycle_guest>)
  set_tests_properties(full_disk_test PROPERTIES SKIP_RETURN_CODE 77)
endif()

# ---- what the system is asked for ------------------------------------------------------------------------------------
find_program(STRACE strace)
if(NOT WIN32 AND STRACE)
  add_executable(quiet quiet.c)
  target_link_libraries(quiet PRIVATE lifecycle_measure clus_options clus_public)
  add_dependencies(quiet clusapi)
  add_test(NAME quiet_test
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/quiet_test.sh $<TARGET_FILE:quiet> $<TARGET_FILE:clusapi>)
  set_tests_properties(quiet_test PROPERTIES LABELS "native-only;no-sanitizer" SKIP_RETURN_CODE 77)
endif()
