clus_layer(property_list SOURCES property_list.cpp registry_values.cpp USES clus_base)
