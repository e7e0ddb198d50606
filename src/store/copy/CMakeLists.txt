# What programs read a copy with. The daemon writes the copy with clusnode/replica.
add_library(clus_store_copy STATIC copy_store.cpp page.cpp reader.cpp vfs.cpp)
target_link_libraries(clus_store_copy PUBLIC clus_store PRIVATE deps::sqlite)
