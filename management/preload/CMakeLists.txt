# How `clusctl run` gives programs our libraries (preload.hpp) and a simulated computer (node/table.hpp, names_posix.c).
# It is loaded into other programs, so it links no other layer.
if(NOT WIN32)
  add_library(clusapi_preload MODULE
    lookup_posix.c names_posix.c power_command_posix.c power_posix.c resolver_posix.c sanitizer_posix.c
    confine_posix.c host_changes_posix.c programs_posix.c self_confinement_posix.c startup_hook_posix.c
    file_hooks_posix.c fixture_posix.c listings_posix.c private_files_posix.c private_programs_posix.c
    socket_hooks_posix.c test_variables_posix.c unhooked_programs_posix.c)
  target_link_libraries(clusapi_preload PRIVATE clus_public ${CMAKE_DL_LIBS})
  target_compile_definitions(clusapi_preload PRIVATE _GNU_SOURCE)
  target_compile_options(clusapi_preload PRIVATE ${clus_warnings} -fno-sanitize=all -U_FORTIFY_SOURCE)
  target_link_options(clusapi_preload PRIVATE -fno-sanitize=all LINKER:-Bsymbolic-functions)  # for fixture_posix.c
  set_target_properties(clusapi_preload PROPERTIES OUTPUT_NAME clusapi-preload UNITY_BUILD OFF)
  set_source_files_properties(file_hooks_posix.c PROPERTIES COMPILE_OPTIONS "-O2;-foptimize-sibling-calls")  # for dlopen()
  clus_layer(preload SOURCES confine_posix.c unhooked_programs_posix.c portable/windows_programs.cpp
    HIDES deps::boost)  # for clusctl
  set_source_files_properties(confine_posix.c unhooked_programs_posix.c PROPERTIES COMPILE_DEFINITIONS _GNU_SOURCE)
  return()
endif()

clus_layer(preload SOURCES files.cpp handle.cpp host_access.cpp image.cpp preload.cpp report.cpp portable/windows_programs.cpp wmi.cpp
  HIDES advapi32 deps::boost ntdll)

add_library(clusapi_preload MODULE hooks.cpp test_variables.cpp
  node/computer.cpp node/connections.cpp node/hive.cpp node/host_keys.cpp node/key_information.cpp node/key_paths.cpp node/resolver.cpp
  node/servers.cpp node/service.cpp node/session.cpp node/shutdown_program.cpp node/table.cpp)
clus_expose(${PROJECT_SOURCE_DIR}/src/base/file_time.hpp ${CMAKE_CURRENT_BINARY_DIR}/shown/base/file_time.hpp)
target_include_directories(clusapi_preload PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/shown)
target_link_libraries(clusapi_preload PRIVATE clus_preload clus_public deps::json)
set_target_properties(clusapi_preload PROPERTIES PREFIX "")
clus_windows_binary(clusapi_preload "Preloads the cluster libraries into child processes")

add_executable(cluspreload helper.cpp)
target_link_libraries(cluspreload PRIVATE clus_preload)
clus_windows_binary(cluspreload "Preloads the cluster libraries for another architecture")
