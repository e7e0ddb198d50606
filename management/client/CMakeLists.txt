# The C API for the C++ programs of this project: see calls.hpp. The binary that uses it links a clusapi library.
clus_layer(client SOURCES calls.cpp handle.cpp test_session.cpp
  USES clus_base clus_property_list clus_public HIDES ${CMAKE_DL_LIBS})
if(WIN32)  # an import library has to follow its users on the link line
  target_link_libraries(clus_client INTERFACE $<LINK_ONLY:clusapi>)
endif()
