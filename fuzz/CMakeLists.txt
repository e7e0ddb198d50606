# Fuzz targets, one program each. With CLUSAPI_FUZZ they are libFuzzer's (scripts/fuzz); otherwise tests, which play the seeds and
# some thousand damaged ones with whatever compiler and sanitizers the build has.
set_directory_properties(PROPERTIES LABELS long)
set(shown ${PROJECT_BINARY_DIR}/layers/fuzz_api)
clus_expose(${PROJECT_SOURCE_DIR}/src/api ${shown}/api)
add_library(fuzz_api STATIC ${PROJECT_SOURCE_DIR}/src/api/security/access_list.cpp
  ${PROJECT_SOURCE_DIR}/src/api/security/security_descriptor.cpp)
target_include_directories(fuzz_api PUBLIC ${shown})
target_link_libraries(fuzz_api PUBLIC clus_options clus_public clus_base)

add_library(fuzz_replay OBJECT EXCLUDE_FROM_ALL replay.cpp)
target_link_libraries(fuzz_replay PRIVATE clus_options clus_base)

function(fuzz_target name runs)
  add_executable(fuzz_${name} ${name}.cpp)
  target_link_libraries(fuzz_${name} PRIVATE clus_options clus_base ${ARGN})
  if(CLUSAPI_FUZZ)
    target_link_options(fuzz_${name} PRIVATE -fsanitize=fuzzer)
  else()
    target_link_libraries(fuzz_${name} PRIVATE fuzz_replay)
    add_test(NAME fuzz.${name} COMMAND fuzz_${name} ${runs} ${CMAKE_CURRENT_SOURCE_DIR}/corpus/${name})
  endif()
endfunction()

fuzz_target(batch_row 20000 clus_model clus_store)
fuzz_target(dependency 20000 clus_model)
fuzz_target(property_list 20000 clus_model)
fuzz_target(registry_paths 2000 clus_model clus_store)
target_sources(fuzz_registry_paths PRIVATE reference.cpp)
fuzz_target(resutils_lists 5000 resutils)
fuzz_target(security_descriptor 20000 fuzz_api)
fuzz_target(user_json 20000 clus_config deps::json)

add_custom_target(fuzz DEPENDS fuzz_batch_row fuzz_dependency fuzz_property_list fuzz_registry_paths fuzz_resutils_lists
  fuzz_security_descriptor fuzz_user_json)

if(TARGET clus_cim)
  fuzz_target(wql 20000 clus_cim)
  add_dependencies(fuzz fuzz_wql)
endif()

# What a daemon makes of requests. Its check of rights is compiled once more, so that the rest of it need not be built.
if(TARGET clus_service)
  set(shown ${PROJECT_BINARY_DIR}/layers/fuzz_node)
  clus_expose(${PROJECT_SOURCE_DIR}/clusnode/node ${shown}/node)
  fuzz_target(daemon_requests 20000 clus_service)
  target_sources(fuzz_daemon_requests PRIVATE ${PROJECT_SOURCE_DIR}/clusnode/node/access/rights.cpp)
  target_include_directories(fuzz_daemon_requests PRIVATE ${shown})
  fuzz_target(http_session 3000 clus_http deps::asio)
  add_dependencies(fuzz fuzz_daemon_requests fuzz_http_session)
endif()

if(TARGET clus_store_etcd)
  fuzz_target(etcd_answers 20000 clus_store_etcd)
  add_dependencies(fuzz fuzz_etcd_answers)
endif()
