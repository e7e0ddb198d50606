# Writes the local copy of the store, which programs read with src/store/copy.
clus_layer(replica SOURCES replica.cpp writer.cpp USES clus_store_copy HIDES deps::sqlite)
set_target_properties(clus_replica PROPERTIES EXCLUDE_FROM_ALL ON)
