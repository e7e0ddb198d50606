# The TCP and HTTP health checks of services.
add_library(clus_runner_checks STATIC checked_driver.cpp probe.cpp)
target_link_libraries(clus_runner_checks PUBLIC clus_runner_ground)
