#pragma once
// Makes clusters.
#include <string>
#include <vector>

#include "task_options.hpp"
#include "tasks/clusters.hpp"

namespace clusctl {

using NewCluster = tasks::ClusterRequest;

struct FormedCluster {
  tasks::Handle handle;
  std::string warning;  // names the nodes that are not up, and the resources that are missing or down; empty: none
};

// Passes all phases to `report`, and prints nothing.
FormedCluster form_with_reports(const NewCluster& wanted, PCLUSTER_SETUP_PROGRESS_CALLBACK report, void* argument);

// Prints all phases, for a person at a terminal.
void form_on_terminal(const NewCluster& wanted);

// Prints only what has not gone well, on the standard error.
tasks::Handle form_cluster(const NewCluster& wanted);

void join_node(HCLUSTER cluster, const std::string& name, tasks::Defaults defaults = tasks::Defaults::Minimal);

}  // namespace clusctl
