# Writes the definition of clus_version_text(). The file is touched only if its text changes.
#   cmake -DSOURCE_DIR=<checkout> -DVERSION=<version> -DGIT=<program> -DOUTPUT=<file> -P write_source.cmake
set(commit "$Format:%H$")  # git archive fills this in
if(GIT AND EXISTS "${SOURCE_DIR}/.git")  # a repository further up belongs to another project
  execute_process(COMMAND "${GIT}" -C "${SOURCE_DIR}" rev-parse HEAD
    OUTPUT_VARIABLE commit OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
endif()
set(text ${VERSION})
if(commit MATCHES "^[0-9a-f]+$")
  string(SUBSTRING ${commit} 0 12 commit)
  string(APPEND text " (${commit})")
endif()
file(CONFIGURE OUTPUT "${OUTPUT}" CONTENT "#include \"program_version.h\"\nconst char* clus_version_text(void) { return \"${text}\"; }\n")
