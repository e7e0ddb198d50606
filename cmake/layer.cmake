# clus_expose(<header or folder> <path>) lets the compiler find it under that path in the build tree: by a symbolic link, or
# without CLUSAPI_SYMBOLIC_LINKS by headers that include the originals.
function(clus_expose original path)
  if(CLUSAPI_SYMBOLIC_LINKS)
    if(NOT IS_SYMLINK ${path})
      file(REMOVE_RECURSE ${path})
    endif()
    cmake_path(GET path PARENT_PATH parent)
    file(MAKE_DIRECTORY ${parent})
    file(CREATE_LINK ${original} ${path} SYMBOLIC)
    return()
  endif()
  if(IS_SYMLINK ${path})  # from an earlier configuration: writing through it would overwrite the originals
    file(REMOVE ${path})
  endif()
  if(IS_DIRECTORY ${original})
    file(GLOB_RECURSE headers RELATIVE ${original} CONFIGURE_DEPENDS ${original}/*.h ${original}/*.hpp ${original}/*.inc)
    file(MAKE_DIRECTORY ${path})
    foreach(header IN LISTS headers)
      clus_expose(${original}/${header} ${path}/${header})
    endforeach()
  else()
    file(CONFIGURE OUTPUT ${path} CONTENT "#include \"@original@\"\n" @ONLY)
  endif()
endfunction()

# clus_layer(<name> SOURCES <files> [USES <libraries>] [HIDES <libraries>])
# A source folder is one static library clus_<name>. USES is what its headers may include and HIDES what only its
# .cpp files may: a layer sees the headers of its own folder's public neighbours through the link line alone, so a
# wrong include does not compile (each layer exports exactly its own folder under build/<preset>/layers/<name>).
function(clus_layer name)
  cmake_parse_arguments(LAYER "" "" "SOURCES;USES;HIDES" ${ARGN})
  set(shown ${PROJECT_BINARY_DIR}/layers/${name})
  clus_expose(${CMAKE_CURRENT_SOURCE_DIR} ${shown}/${name})
  add_library(clus_${name} STATIC ${LAYER_SOURCES})
  target_include_directories(clus_${name} PUBLIC ${shown})
  target_link_libraries(clus_${name} PUBLIC clus_options ${LAYER_USES} PRIVATE ${LAYER_HIDES})
endfunction()

if(MSVC)
  set(clus_warnings $<$<COMPILE_LANGUAGE:C,CXX>:/W4> $<$<COMPILE_LANGUAGE:C,CXX>:/utf-8>)
elseif(PROJECT_IS_TOP_LEVEL)
  set(clus_warnings -Wall -Wextra -Wpedantic -Wshadow $<$<COMPILE_LANG_AND_ID:CXX,GNU,Clang>:-Wnon-virtual-dtor>)
else()
  set(clus_warnings "")  # who builds the library as a part of his project cannot mend its sources
endif()
add_library(clus_options INTERFACE)
target_compile_options(clus_options INTERFACE ${clus_warnings}
  $<$<COMPILE_LANG_AND_ID:CXX,GNU>:-fno-gnu-unique>)  # clang has no unique symbols to turn off
if(MSVC)  # /bigobj: a unity batch has more sections than the default object format holds. C5030: an attribute of g++
  target_compile_options(clus_options INTERFACE
    "$<$<COMPILE_LANGUAGE:CXX>:/bigobj;/permissive-;/Zc:__cplusplus;/wd5030>"
    $<$<COMPILE_LANG_AND_ID:CXX,MSVC>:/Zc:preprocessor>)
  target_compile_definitions(clus_options INTERFACE _CRT_SECURE_NO_WARNINGS)
endif()
if(MINGW)
  # Of an inline function that several objects have, the linker takes any copy. g++ relies on the registers that its own
  # copy leaves alone, which one that was compiled otherwise may not do: a program crashes. On Linux it knows better.
  # An unoptimized batch has more sections than the default object format holds.
  target_compile_options(clus_options INTERFACE "$<$<COMPILE_LANG_AND_ID:CXX,GNU>:-fno-ipa-ra;-Wa,-mbig-obj>")
endif()
if(NOT PROJECT_IS_TOP_LEVEL AND NOT MSVC)  # a parent may have turned them off
  target_compile_options(clus_options INTERFACE "$<$<COMPILE_LANGUAGE:CXX>:-fexceptions;-frtti>")
elseif(NOT PROJECT_IS_TOP_LEVEL)
  target_compile_options(clus_options INTERFACE "$<$<COMPILE_LANGUAGE:CXX>:/EHsc;/GR>")
endif()
if(WIN32)
  target_compile_definitions(clus_options INTERFACE _WIN32_WINNT=0x0A00 WIN32_LEAN_AND_MEAN NOMINMAX UNICODE _UNICODE)
endif()
