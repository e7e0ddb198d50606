#pragma once
// Creates a cluster, and adds a node.
//
// With Defaults::Minimal, each is its one call of the API. Defaults::Windows does what the cmdlets do around it:
//   - Each client network gets an address, by DHCP if none is given.
//   - A node that is unreachable, or an address that is in use, fails the creation.
//   - The cluster gets its disks, a disk witness and a site for each subnet; in strict mode, the objects of its release.
// A cluster or a node stays if one of those last steps fails.
#include "tasks/task.hpp"

namespace clus::tasks {

struct ClusterRequest {
  std::string name{};
  Texts nodes{}, addresses{}, ignored_networks{};
  DWORD access_point = CLUSTER_MGMT_POINT_TYPE_CNO, name_type = CLUSTER_MGMT_POINT_RESTYPE_AUTO;
  Defaults defaults = Defaults::Windows;
  bool takes_disks = true, has_storage_spaces = false;
};

struct SetupProblem {
  CLUSTER_SETUP_PHASE phase;
  std::string object;
  DWORD status;
};

struct CreatedCluster {
  Handle cluster;
  std::vector<SetupProblem> problems;  // the phases that have ended badly
  Texts quorum_warnings{};             // of a simulated cluster with Defaults::Windows
};

CreatedCluster create_cluster(const Caller& caller, const ClusterRequest& request);

// Takes those last steps for a cluster that a file has just created. What it has already stays.
void complete_cluster(const Caller& caller, const Handle& cluster);

// Raises a RejectedNode if AddClusterNode fails. After any other error, the node stays.
void add_node(const Caller& caller, const Handle& cluster, const std::string& name, Defaults defaults,
              bool takes_disks = true);

}  // namespace clus::tasks
