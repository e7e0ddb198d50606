# Runs the hosts of resource DLLs for a session of the test interface, and for the runner of a machine.
clus_layer(supervisor
  SOURCES hosts.cpp notices.cpp seat.cpp supervisor.cpp ward.cpp
  USES clus_host clus_model_hosting
  HIDES clus_public)
