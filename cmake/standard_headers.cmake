# Debug builds with g++ precompile the standard headers once for all libraries. The other builds do not, so they find a
# missing include.
set(clus_standard_headers
  <algorithm> <array> <atomic> <charconv> <chrono> <condition_variable> <deque> <filesystem> <functional> <map> <memory>
  <memory_resource> <mutex> <optional> <set> <shared_mutex> <span> <sstream> <string> <thread> <unordered_map> <variant>
  <vector>)
if(NOT clus_quick_build)
  return()
endif()

file(CONFIGURE OUTPUT standard_headers.cpp CONTENT "")
add_library(clus_precompiled OBJECT EXCLUDE_FROM_ALL ${PROJECT_BINARY_DIR}/standard_headers.cpp)
set_target_properties(clus_precompiled PROPERTIES UNITY_BUILD OFF)
target_link_libraries(clus_precompiled PRIVATE clus_options)
target_precompile_headers(clus_precompiled PRIVATE ${clus_standard_headers})

function(clus_use_standard_headers folder)
  get_property(targets DIRECTORY ${folder} PROPERTY BUILDSYSTEM_TARGETS)
  if(NOT WIN32)  # it has a forced include, and a precompiled header must come first
    list(REMOVE_ITEM targets clus_api)
  endif()
  list(REMOVE_ITEM targets clus_baseline)  # which the precompiled header itself links
  foreach(target IN LISTS targets)
    get_target_property(type ${target} TYPE)
    get_target_property(sources ${target} SOURCES)
    if(type MATCHES "^(STATIC|OBJECT)_LIBRARY$" AND sources MATCHES "\\.cpp" AND NOT sources MATCHES "\\.c(;|$)")
      target_precompile_headers(${target} REUSE_FROM clus_precompiled)
    endif()
  endforeach()
  get_property(folders DIRECTORY ${folder} PROPERTY SUBDIRECTORIES)
  foreach(below IN LISTS folders)
    clus_use_standard_headers(${below})
  endforeach()
endfunction()

get_property(folders DIRECTORY PROPERTY SUBDIRECTORIES)
list(REMOVE_ITEM folders ${PROJECT_SOURCE_DIR}/samples)
foreach(folder IN LISTS folders)
  clus_use_standard_headers(${folder})
endforeach()
