#pragma once
// Makes clusters.
#include <string>
#include <vector>

#include "objects.hpp"

namespace clusctl {

struct NewCluster {
  std::string name;
  std::vector<std::string> nodes, addresses;  // like 10.0.0.10/24
  bool distributed = false;
};

struct FormedCluster {
  Cluster handle;
  std::string warning;  // names the nodes that are not up, and the resources that are missing or down; empty: none
};

// Passes all phases to `report`, and prints nothing.
FormedCluster form_with_reports(const NewCluster& wanted, PCLUSTER_SETUP_PROGRESS_CALLBACK report, void* argument);

// Prints all phases, for a person at a terminal.
void form_on_terminal(const NewCluster& wanted);

// Prints only what has not gone well, on the standard error.
Cluster form_cluster(const std::string& name, const std::vector<std::string>& nodes,
                     const std::vector<std::string>& addresses, bool distributed = false);

Node join_node(HCLUSTER cluster, const std::string& name);

}  // namespace clusctl
