# The programs that are installed with the library.
add_subdirectory(common)
add_subdirectory(programs)
add_subdirectory(clusctl)
