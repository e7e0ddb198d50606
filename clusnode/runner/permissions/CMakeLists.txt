# Root's file, and what it grants.
add_library(clus_runner_permissions STATIC command_line.cpp entry.cpp fence_file.cpp ownership.cpp permissions.cpp ranges.cpp
  json_file.cpp programs.cpp request.cpp rules.cpp rules_file.cpp)
target_link_libraries(clus_runner_permissions
  PUBLIC clus_runner_ground clus_model_hosting deps::json
  PRIVATE clus_config deps::openssl)
