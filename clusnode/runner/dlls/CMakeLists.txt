# The driver of resource DLLs, which are shared libraries here.
add_library(clus_runner_dlls STATIC dlls.cpp enclosed_host.cpp)
target_link_libraries(clus_runner_dlls PUBLIC clus_runner_permissions PRIVATE clus_runner_processes clus_supervisor)
