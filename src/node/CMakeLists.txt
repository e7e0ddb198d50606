# clusnode: the daemon of a machine, and the commands that make machines a site.
clus_layer(node
  SOURCES alive_key.cpp daemon.cpp election.cpp enrolment.cpp etcd_admin.cpp files.cpp launcher.cpp member.cpp process.cpp
          programs.cpp roster.cpp rounds.cpp settings.cpp site_clock.cpp status.cpp survey.cpp timekeeping.cpp upkeep.cpp
  USES clus_config clus_store_etcd clus_net_tls deps::json
  HIDES clus_store_service clus_keeper)
target_compile_definitions(clus_node PUBLIC CLUSAPI_VERSION_TEXT="${PROJECT_VERSION}")

add_executable(clusnode main.cpp)
target_link_libraries(clusnode PRIVATE clus_node deps::cli)

# Both need full optimization: the linker takes the first copy of a template, and the store parses JSON with it.
