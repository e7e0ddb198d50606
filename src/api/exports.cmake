# The functions that have no entry: a trace is to show the program under test, not its test.
set(clus_untraced "^ClusapiTest")

# clus_exports(<variable> <list> [ENTRIES] [ON_LINUX <name>...])
# Reads exports.def or another such list, and sets the variable to the file with which the linker exports exactly these
# names, undecorated: a .def file on Windows, and a version script elsewhere.
#   ENTRIES   on Windows, a function with a prototype is exported through its entry: trace/entries.cmake
#   ON_LINUX  further exports, of functions that Windows itself has
# On Windows it also writes these files into the current build folder:
#   imports.def                the names for the import library
#   x86/stack_parameters.hpp   for each name without a prototype, parameters of the right size
function(clus_exports result list)
  cmake_parse_arguments(WITH ENTRIES "" ON_LINUX ${ARGN})
  set(is_x86 FALSE)
  if(WIN32 AND CMAKE_SIZEOF_VOID_P EQUAL 4)
    set(is_x86 TRUE)
  endif()
  file(STRINGS ${list} library REGEX "^LIBRARY ")
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${list})
  file(STRINGS ${list} lines REGEX "^  [A-Za-z]")
  set(names "")
  set(exports "")
  set(parameters "")
  foreach(line IN LISTS lines)
    if(NOT line MATCHES "^  ([A-Za-z0-9_]+)( +; (@([0-9]+)|([0-9]+) bytes|cdecl))?( writes)?$")
      message(FATAL_ERROR "${list}: cannot read \"${line}\"")
    endif()
    set(name ${CMAKE_MATCH_1})
    set(remark "${CMAKE_MATCH_3}")
    set(bytes "${CMAKE_MATCH_4}${CMAKE_MATCH_5}")
    if(remark MATCHES "bytes")
      math(EXPR further "${bytes} / 4 - 1")
      string(REPEAT ", int" ${further} further)
      string(APPEND parameters "#define CLUS_PARAMETERS_OF_${name} int${further}\n")
    elseif(is_x86 AND remark STREQUAL "")
      string(APPEND parameters "#define CLUS_PARAMETERS_OF_${name}\n")
      continue()
    endif()
    if(is_x86 AND NOT MSVC AND NOT bytes STREQUAL "")  # Microsoft's linker finds the decorated symbol itself
      string(APPEND name @${bytes})
    endif()
    list(APPEND names ${name})
    if(WITH_ENTRIES AND remark MATCHES "@" AND NOT name MATCHES "${clus_untraced}")
      string(APPEND name =clus_entry_${name})
    endif()
    list(APPEND exports ${name})
  endforeach()

  if(WIN32)
    set(file ${CMAKE_CURRENT_BINARY_DIR}/exports.def)
    list(JOIN names "\n  " names)
    list(JOIN exports "\n  " exports)
    file(CONFIGURE OUTPUT ${file} @ONLY CONTENT "@library@\nEXPORTS\n  @exports@\n")
    file(CONFIGURE OUTPUT imports.def @ONLY CONTENT "@library@\nEXPORTS\n  @names@\n")
    if(is_x86)
      file(CONFIGURE OUTPUT x86/stack_parameters.hpp @ONLY CONTENT "@parameters@")
    endif()
  else()
    set(file ${CMAKE_CURRENT_BINARY_DIR}/exports.map)
    list(APPEND names ${WITH_ON_LINUX})
    list(JOIN names ";\n    " names)
    file(CONFIGURE OUTPUT ${file} @ONLY CONTENT "{\n  global:\n    @names@;\n  local:\n    *;\n};\n")
  endif()
  set(${result} ${file} PARENT_SCOPE)
endfunction()

# clus_export_undecorated(<DLL target> <its object library>)
# For x86: the exports lose their "@n", while the import library keeps it, because that is what a compiler calls. The
# linker does not write such an import library for these exports, so another tool replaces it.
function(clus_export_undecorated target objects)
  set(imports ${CMAKE_CURRENT_BINARY_DIR}/imports.def)
  target_include_directories(${objects} PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/x86)
  if(NOT MSVC)
    target_link_options(${target} PRIVATE -Wl,--kill-at)
    add_custom_command(TARGET ${target} POST_BUILD
      COMMAND ${CMAKE_DLLTOOL} --kill-at --input-def ${imports} --output-lib $<TARGET_LINKER_FILE:${target}>
      VERBATIM)
  elseif(NOT CMAKE_LINKER MATCHES "lld-link")  # which keeps the decoration; lib.exe reads it from the objects
    set(response_file ${CMAKE_CURRENT_BINARY_DIR}/objects-$<CONFIG>.rsp)
    file(GENERATE OUTPUT ${response_file} CONTENT "\"$<JOIN:$<TARGET_OBJECTS:${objects}>,\"\n\">\"\n")
    add_custom_command(TARGET ${target} POST_BUILD
      COMMAND ${CMAKE_AR} /nologo /machine:x86 /def:${imports} /out:$<TARGET_LINKER_FILE:${target}> @${response_file}
      VERBATIM)
  endif()
endfunction()
