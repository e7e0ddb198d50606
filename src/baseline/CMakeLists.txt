# Lets Linux binaries load with the libstdc++ of GCC 11, which RHEL 9 has. tests/baseline checks that.
add_library(clus_baseline STATIC condition_wait.cpp)
target_link_libraries(clus_baseline PRIVATE Threads::Threads)
target_link_libraries(clus_options INTERFACE clus_baseline
  -Wl,--wrap=_ZNSt18condition_variable4waitERSt11unique_lockISt5mutexE)
