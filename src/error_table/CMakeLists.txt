# The names and texts of error codes, for the library's test interface and for the programs.
add_library(clus_error_table INTERFACE)
target_include_directories(clus_error_table INTERFACE ${CMAKE_CURRENT_SOURCE_DIR})
