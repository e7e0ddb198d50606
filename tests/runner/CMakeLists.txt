set_directory_properties(PROPERTIES LABELS site)

add_subdirectory(checks)
add_subdirectory(core)
add_subdirectory(network)
add_subdirectory(permissions)
add_subdirectory(processes)
