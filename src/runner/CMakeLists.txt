# What runs real resources on a machine. The ground is what all folders here share.
clus_layer(runner_ground SOURCES ip.cpp USES clus_base)
file(CREATE_LINK ${CMAKE_CURRENT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/layers/runner_ground/runner SYMBOLIC)

add_subdirectory(network)
add_subdirectory(permissions)
add_subdirectory(processes)
