clus_layer(faults
  SOURCES fault.cpp
  USES clus_base)
