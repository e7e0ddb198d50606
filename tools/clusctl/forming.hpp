#pragma once
// Makes clusters.
#include <string>
#include <vector>

#include "objects.hpp"

namespace clusctl {

// Addresses are texts like 10.0.0.10/24. What has not gone well is told on the standard error, or with all
// phases to `report`.
Cluster form_cluster(const std::string& name, const std::vector<std::string>& nodes,
                     const std::vector<std::string>& addresses, bool distributed = false,
                     PCLUSTER_SETUP_PROGRESS_CALLBACK report = nullptr, void* report_argument = nullptr);

Node join_node(HCLUSTER cluster, const std::string& name);

}  // namespace clusctl
