# The programs that are installed with the library.
add_subdirectory(common)
add_subdirectory(programs)
if(clus_with_clusctl)
  add_subdirectory(clusctl)
endif()
