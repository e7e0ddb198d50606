# What an administrator does, for all front ends: see task.hpp.
clus_layer(tasks
  SOURCES
    disks.cpp
    networks.cpp
    parts.cpp
    roles.cpp
    task.cpp
    virtual_machines.cpp
    witness.cpp
  USES clus_catalog clus_client deps::json)
