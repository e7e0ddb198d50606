clus_layer(membership
  SOURCES destroy.cpp evict.cpp form.cpp frames.cpp join.cpp machine.cpp quorum.cpp walk.cpp
  USES clus_base)
