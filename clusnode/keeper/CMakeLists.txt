# What the elected daemon of a site does for its clusters. It has no thread and no network: clusnode/node runs it.
clus_layer(keeper
  SOURCES absences.cpp fenced_store.cpp keeper.cpp
  USES clus_setup)
