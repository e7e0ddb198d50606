# A site of the last release is upgraded while it serves. That release is built from the history when the tests run.
set_directory_properties(PROPERTIES LABELS long)
if(NOT TARGET clusnode OR CMAKE_CXX_FLAGS MATCHES "-fsanitize")
  return()
endif()
set(stages ${PROJECT_SOURCE_DIR}/scripts/test-stages.sh)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${stages})
file(STRINGS ${stages} commit REGEX "^last_release=")
string(REPLACE "last_release=" "" commit ${commit})
set(release ${CMAKE_CURRENT_BINARY_DIR}/${commit})

add_test(NAME site_upgrade.build
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/build_release.sh ${PROJECT_SOURCE_DIR} ${commit} ${release}
          -DCMAKE_C_COMPILER=${CMAKE_C_COMPILER} -DCMAKE_CXX_COMPILER=${CMAKE_CXX_COMPILER})
set_tests_properties(site_upgrade.build PROPERTIES
  FIXTURES_SETUP last_release SKIP_RETURN_CODE 77 TIMEOUT 1800 PROCESSORS 2 COST 200)

foreach(name update real_fencing_update real_takeover_update real_unit_update)
  add_test(NAME site_upgrade.${name} COMMAND python3 -B ${PROJECT_SOURCE_DIR}/tests/node/${name}_test.py)
  set_tests_properties(site_upgrade.${name} PROPERTIES FIXTURES_REQUIRED last_release SKIP_RETURN_CODE 77
    ENVIRONMENT "CLUSAPI_BIN=$<TARGET_FILE_DIR:clusnode>;CLUS_RELEASE=${release}/bin")
endforeach()
