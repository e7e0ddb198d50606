#pragma once
// Creates a cluster, and adds a node.
//
// Defaults::Minimal only calls CreateCluster or AddClusterNode. Defaults::Windows adds what Microsoft's cmdlets do:
//   - Each client network gets an address, by DHCP if none is given.
//   - An unreachable node, or an address that is in use, fails the creation.
//   - A simulated cluster gets a disk witness, a site for each subnet, and the default resources of its Windows
//     release. A failure in this last step does not remove the cluster.
//   - After a node is added, the disks that have become available are clustered.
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
  std::vector<SetupProblem> problems;  // the setup phases that ended with an error
  Texts quorum_warnings{};  // warnings about a weak quorum; set only for a simulated cluster with Defaults::Windows
};

CreatedCluster create_cluster(const Caller& caller, const ClusterRequest& request);

// Adds New-Cluster's defaults to a cluster that `clusctl apply` has just created: shared disks, a disk witness,
// sites and the resources of the release. Keeps those that the cluster already has.
void complete_cluster(const Caller& caller, const Handle& cluster);

// Adds a node. Throws Error::Kind::RejectedNode if AddClusterNode fails. If a later step fails, the node stays added.
void add_node(const Caller& caller, const Handle& cluster, const std::string& name, Defaults defaults,
              bool takes_disks = true);

}  // namespace clus::tasks
