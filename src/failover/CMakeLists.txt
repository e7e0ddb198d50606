clus_layer(failover
  SOURCES affinity.cpp candidates.cpp commands.cpp failback.cpp group.cpp links.cpp moves.cpp needs.cpp node_events.cpp
          place.cpp planner.cpp rounds.cpp running.cpp start_order.cpp subnets.cpp thresholds.cpp world.cpp
  USES clus_base)
