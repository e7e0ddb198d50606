# What the machine has, which the daemon reads, too.
clus_layer(runner_interfaces SOURCES interfaces.cpp netlink.cpp USES clus_runner_ground HIDES deps::mnl)

clus_layer(runner_network
  SOURCES address_driver.cpp dns_update.cpp floating_addresses.cpp hosts_file.cpp name_driver.cpp neighbours.cpp
          network.cpp
  USES clus_runner_interfaces Threads::Threads)
