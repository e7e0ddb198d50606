# The hidden copy of SQLite, from the folder sqlite_source.
#
# Compiled in one way for debug builds and in one for all others, so that ccache can share it. Sanitizers would double that time
# and watch code that its authors watch themselves; locks and memory are seen all the same, as the C library's calls are.
if(NOT MSVC)
  string(REGEX REPLACE "-f(no-)?sanitize[^ ]*" "" CMAKE_C_FLAGS "${CMAKE_C_FLAGS}")
  string(STRIP "${CMAKE_C_FLAGS}" CMAKE_C_FLAGS)
  set(CMAKE_C_FLAGS_DEBUG "-Og -DNDEBUG")
  foreach(config RELEASE RELWITHDEBINFO MINSIZEREL)
    set(CMAKE_C_FLAGS_${config} "-O2 -DNDEBUG")
  endforeach()
endif()

# Copies, so that the build tree outlives a cache that is deleted, and nothing else of that folder is found as a header.
foreach(file sqlite3.c sqlite3.h)
  file(COPY_FILE ${sqlite_source}/${file} ${CMAKE_CURRENT_BINARY_DIR}/${file} ONLY_IF_DIFFERENT)
endforeach()

# No names that others could find by accident, and nothing that is not used. Temporary tables stay in memory, because unloading
# must leave no file.
add_library(deps_sqlite STATIC ${CMAKE_CURRENT_BINARY_DIR}/sqlite3.c)
target_include_directories(deps_sqlite SYSTEM INTERFACE ${CMAKE_CURRENT_BINARY_DIR})
set_target_properties(deps_sqlite PROPERTIES C_VISIBILITY_PRESET hidden POSITION_INDEPENDENT_CODE ON UNITY_BUILD OFF)
target_compile_definitions(deps_sqlite PRIVATE
  SQLITE_THREADSAFE=1
  SQLITE_DQS=0
  SQLITE_DEFAULT_MEMSTATUS=0
  SQLITE_OMIT_LOAD_EXTENSION
  SQLITE_OMIT_DEPRECATED
  SQLITE_OMIT_SHARED_CACHE
  SQLITE_OMIT_JSON
  SQLITE_OMIT_DATETIME_FUNCS
  SQLITE_MAX_EXPR_DEPTH=0
  SQLITE_LIKE_DOESNT_MATCH_BLOBS
  SQLITE_TEMP_STORE=3)
if(WIN32)  # each overlapped read or write costs Wine a call of its server: positions are set beforehand
  target_compile_definitions(deps_sqlite PRIVATE SQLITE_WIN32_NO_OVERLAPPED _WIN32_WINNT=0x0A00)
else()
  # Without it each commit also waits until the time of the last change of the file is on the disk.
  if(CMAKE_SYSTEM_NAME STREQUAL Linux)
    target_compile_definitions(deps_sqlite PRIVATE HAVE_FDATASYNC=1)
  endif()
  find_package(Threads REQUIRED)
  target_link_libraries(deps_sqlite PRIVATE Threads::Threads m)
endif()
