# Copies of the library lie beside programs for years: an old one and today's use a state folder at the same time. The old one
# is built from the history of the repository when the tests run.
set_directory_properties(PROPERTIES LABELS long)
if(WIN32 OR CMAKE_CXX_FLAGS MATCHES "-fsanitize")
  return()
endif()
set(old_library ${CMAKE_CURRENT_BINARY_DIR}/library)
find_package(SQLite3 QUIET)  # which it takes from the system; without one it gets today's copy
if(NOT SQLite3_FOUND)
  set(sqlite -DSQLite3_INCLUDE_DIR=${PROJECT_BINARY_DIR}/sqlite -DSQLite3_LIBRARY=$<TARGET_FILE:deps_sqlite>)
endif()
add_test(NAME old_version.library
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/build_library.sh ${PROJECT_SOURCE_DIR} ${old_library}
          -DCMAKE_C_COMPILER=${CMAKE_C_COMPILER} -DCMAKE_CXX_COMPILER=${CMAKE_CXX_COMPILER} ${sqlite})
set_tests_properties(old_version.library PROPERTIES
  FIXTURES_SETUP old_library SKIP_RETURN_CODE 77 TIMEOUT 1800 PROCESSORS 2 COST 200)

add_executable(old_version_neighbour neighbour.cpp)
target_link_libraries(old_version_neighbour PRIVATE clusapi clus_options ${CMAKE_DL_LIBS})
target_compile_options(old_version_neighbour PRIVATE ${test_options})

clus_test(old_version_tests SOURCES ../child.cpp neighbours_test.cpp USES clus_public)
add_dependencies(old_version_tests old_version_neighbour)
target_compile_definitions(old_version_tests PRIVATE
  CLUS_NEIGHBOUR="$<TARGET_FILE:old_version_neighbour>" CLUS_OLD_LIBRARY="${old_library}/bin")
set_tests_properties(old_version_tests PROPERTIES FIXTURES_REQUIRED old_library)

add_test(NAME old_version.campaign
  COMMAND ${PROJECT_SOURCE_DIR}/tests/campaign/run.sh disk $<TARGET_FILE:state_campaign> 6)
set_tests_properties(old_version.campaign PROPERTIES
  FIXTURES_REQUIRED old_library SKIP_RETURN_CODE 77
  ENVIRONMENT "CLUS_OLD_LIBRARY=${old_library}/bin")

if(IS_DIRECTORY /dev/shm)  # who dies here leaves the system alive: the disk would only take time
  set_property(TEST old_version_tests old_version.campaign APPEND PROPERTY ENVIRONMENT TMPDIR=/dev/shm)
endif()
