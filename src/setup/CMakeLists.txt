clus_layer(setup
  SOURCES add.cpp call.cpp computer_plan.cpp core_resources.cpp create.cpp create_call.cpp destroy.cpp
          embedded_link.cpp evict.cpp explain.cpp failures.cpp late_nodes.cpp machine_link.cpp phase_faults.cpp
          prepare.cpp real_cluster.cpp recover.cpp scenario.cpp scenario_names.cpp validate.cpp
  USES clus_base clus_config clus_store clus_model clus_faults clus_membership
  HIDES deps::asio)
