# What programs read a copy with, and what the daemon keeps it with.
add_library(clus_store_copy STATIC copy_store.cpp page.cpp reader.cpp vfs.cpp)
target_link_libraries(clus_store_copy PUBLIC clus_store PRIVATE deps::sqlite)

add_library(clus_store_replica STATIC EXCLUDE_FROM_ALL replica.cpp writer.cpp)
target_link_libraries(clus_store_replica PUBLIC clus_store_copy PRIVATE deps::sqlite)
