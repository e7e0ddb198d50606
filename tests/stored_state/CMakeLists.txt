# The states that releases have stored, read by today's code without an old library, a daemon or etcd. See README.md.
add_executable(load_site load_site.cpp)
target_link_libraries(load_site PRIVATE clus_store clus_options)
target_compile_options(load_site PRIVATE ${test_options})

foreach(kind Folder Site Lenient Files Unfinished)
  set(script frozen_test.py)
  if(kind MATCHES "Folder|Site")
    set(script clusters_test.py)
  endif()
  string(TOLOWER stored_state.${kind} name)
  if(Python3_Interpreter_FOUND)
    add_test(NAME ${name} COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/${script}
      $<TARGET_FILE:clusctl> $<TARGET_FILE:load_site> ${kind})
  else()
    add_test(NAME ${name} COMMAND ${CMAKE_COMMAND} -E echo "skipped: there is no Python 3.9 or newer")
    set_tests_properties(${name} PROPERTIES SKIP_REGULAR_EXPRESSION "^skipped")
  endif()
endforeach()

# The daemon's library takes minutes to build, so this test has its own copy of the sources that it needs.
set(node ${PROJECT_SOURCE_DIR}/clusnode/node)
clus_test(stored_state.machines
  SOURCES machines_test.cpp ${node}/host/files.cpp ${node}/host/settings.cpp ${node}/site/roster.cpp
          ${node}/../runner/permissions/json_file.cpp
  USES clus_config clus_model_state deps::json)
target_include_directories(stored_state.machines PRIVATE ${PROJECT_SOURCE_DIR}/clusnode ${PROJECT_SOURCE_DIR}/src)
target_compile_definitions(stored_state.machines PRIVATE CLUS_STORED_SITE="${PROJECT_SOURCE_DIR}/tests/data/e3a016d")
