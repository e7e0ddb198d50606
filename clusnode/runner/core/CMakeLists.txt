# Shifts, locks and what a runner does next. They have no thread and no clock of their own, so the simulator plays them.
add_library(clus_runner_core STATIC EXCLUDE_FROM_ALL agent_rules.cpp closer.cpp fences.cpp foreman.cpp locks.cpp pulse.cpp
  tenure.cpp)
target_link_libraries(clus_runner_core PUBLIC clus_runner_ground clus_model_hosting)
