# Sets the variable <name> to the value that it has in scripts/versions.
function(clus_pinned name)
  file(STRINGS ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/../scripts/versions line REGEX "^${name}=")
  string(REGEX REPLACE "^${name}=" "" value "${line}")
  set(${name} ${value} PARENT_SCOPE)
endfunction()
