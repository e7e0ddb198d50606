# Makes a group on a node, for the tests of both folders.
add_executable(make_group make_group.c)
target_link_libraries(make_group PRIVATE tools_views)
target_compile_options(make_group PRIVATE -Wall -Wextra -Wpedantic -Wshadow)

add_subdirectory(clusctl)
add_subdirectory(explore)
add_subdirectory(programs)
add_subdirectory(ui)
add_subdirectory(clusctl/file)
