# What the machine has, which the daemon reads, too.
clus_layer(runner_interfaces SOURCES interfaces.cpp netlink.cpp USES clus_runner_ground HIDES deps::mnl)
