# Runs the hosts of resource DLLs for a session of the test interface, and for the runner of a machine.
clus_layer(supervisor
  SOURCES hosts.cpp notices.cpp resource_proxy.cpp supervisor.cpp cluster_supervisor.cpp
  USES clus_host clus_model_hosting
  HIDES clus_public)
