clus_layer(membership
  SOURCES derive.cpp destroy.cpp evict.cpp facts.cpp form.cpp frames.cpp join.cpp machine.cpp quorum.cpp walk.cpp
  USES clus_base)
