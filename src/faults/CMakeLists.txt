clus_layer(faults
  SOURCES fault.cpp words.cpp
  USES clus_base)
