# Installs the manual. Its links to source files become plain text, because an installation has other folders, or none of them.
set(source_link "\\[([^]]*)\\]\\((\\.\\./\\.\\./)?(clusnode|examples|include|management|powershell|samples|src|tests)/[^)]*\\)")
file(GLOB pages RELATIVE ${PROJECT_SOURCE_DIR} CONFIGURE_DEPENDS
  ${PROJECT_SOURCE_DIR}/README.md ${PROJECT_SOURCE_DIR}/CONTRIBUTING.md ${PROJECT_SOURCE_DIR}/docs/*/*.md)
foreach(page IN LISTS pages)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/${page})
  file(READ ${PROJECT_SOURCE_DIR}/${page} text)
  string(REGEX REPLACE "${source_link}" "\\1" text "${text}")
  file(CONFIGURE OUTPUT manual/${page} CONTENT "@text@" @ONLY)
  cmake_path(GET page PARENT_PATH section)
  install(FILES ${CMAKE_CURRENT_BINARY_DIR}/manual/${page} DESTINATION ${documents_folder}/${section} COMPONENT common)
endforeach()
install(DIRECTORY ${PROJECT_SOURCE_DIR}/docs/images DESTINATION ${documents_folder}/docs COMPONENT common)
