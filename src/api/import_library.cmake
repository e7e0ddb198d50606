# clus_add_msvc_import_library(<target> <.def file>)
# Lets a MinGW build also write <target>.lib beside lib<target>.dll.a. It has the short import format, which /DELAYLOAD
# requires and GNU dlltool cannot write. The target property CLUS_MSVC_IMPORT_LIBRARY holds its path.
function(clus_add_msvc_import_library target definitions)
  find_program(CLUSAPI_LLVM_DLLTOOL NAMES llvm-dlltool llvm-dlltool-19)
  mark_as_advanced(CLUSAPI_LLVM_DLLTOOL)
  if(NOT CLUSAPI_LLVM_DLLTOOL)
    message(STATUS "${target}.lib for Visual C++ is not built: llvm-dlltool is missing (scripts/install-dependencies windows)")
    return()
  endif()
  set(machine i386:x86-64)
  if(CMAKE_SIZEOF_VOID_P EQUAL 4)
    set(machine i386 -k)  # callers link with Name@n, and the DLL exports Name
  endif()
  set(file ${PROJECT_BINARY_DIR}/lib/${target}.lib)
  file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/lib)
  add_custom_command(TARGET ${target} POST_BUILD BYPRODUCTS ${file}
    COMMAND ${CLUSAPI_LLVM_DLLTOOL} -m ${machine} -d ${definitions} -l ${file} VERBATIM)
  set_target_properties(${target} PROPERTIES CLUS_MSVC_IMPORT_LIBRARY ${file})
endfunction()
