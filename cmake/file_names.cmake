# Programs and import libraries ask for our libraries by name, and would load those of Windows if a parent project
# renamed them. These settings stay within our folders.
get_cmake_property(postfixes VARIABLES)
list(FILTER postfixes INCLUDE REGEX "^CMAKE_.+_POSTFIX$")
foreach(postfix IN LISTS postfixes)
  set(${postfix} "")
endforeach()

foreach(kind LIBRARY MODULE)
  if(WIN32)
    set(CMAKE_SHARED_${kind}_SUFFIX .dll)  # each DLL sets its own prefix
  else()
    set(CMAKE_SHARED_${kind}_PREFIX lib)
    set(CMAKE_SHARED_${kind}_SUFFIX .so)
  endif()
endforeach()
set(CMAKE_PLATFORM_NO_VERSIONED_SONAME OFF)
set(CMAKE_WINDOWS_EXPORT_ALL_SYMBOLS OFF)
