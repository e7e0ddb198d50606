# The C API for the C++ programs of this project: see calls.hpp. The binary that uses it links a clusapi library.
clus_layer(client SOURCES calls.cpp handle.cpp test_session.cpp
  USES clus_base clus_property_list clus_public HIDES ${CMAKE_DL_LIBS})
