# What scripts/package has made, as somebody gets it: unpacked into an empty place and used from there.
foreach(case deb tar zip_x64 zip_x86)
  add_test(NAME packages.${case} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/packages_test.sh ${case} ${PROJECT_VERSION})
  set_tests_properties(packages.${case} PROPERTIES LABELS packages SKIP_RETURN_CODE 77)
endforeach()

foreach(case contents nuget python_search wheel)
  add_test(NAME packages.${case} COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/${case}_test.py)
  set_tests_properties(packages.${case} PROPERTIES LABELS packages SKIP_RETURN_CODE 77 TIMEOUT 7200)
endforeach()
