# Runs the hosts of resource DLLs for clusctl, and for the runner of a machine. The library links none of it.
clus_layer(supervisor
  SOURCES hosts.cpp notices.cpp seat.cpp supervisor.cpp ward.cpp
  USES clus_host clus_model_hosting
  HIDES clus_public)
set_target_properties(clus_supervisor PROPERTIES EXCLUDE_FROM_ALL ON)
