#pragma once
// Decides which computers can be nodes of one cluster, and what that cluster gets from them. CreateCluster,
// AddClusterNode and Test-Cluster all ask here.
#include <string>
#include <vector>

#include "model/state/computers/inventory.hpp"

namespace clus::model {

struct Defect {
  const char* subject;  // power, feature, membership, release, domain or network
  Error status;
  std::string why;
};

// What the caller's request and configuration say.
struct Expectations {
  std::string domain{};          // of computers that name none; empty: not known
  bool is_domain_fixed = false;  // the computers cannot outvote it
  bool needs_one_domain = true;
  const WindowsRelease* release = nullptr;  // of computers that name none
  std::vector<DiskId> disks{};              // the same
};

struct FoundNetwork {
  Subnet subnet;
  bool is_for_clients = false;  // some adapter on it has a gateway
  bool dhcp = false;
};

struct Validation {
  std::vector<Computer> computers;
  std::vector<std::vector<Defect>> defects;  // of each computer; setup reports the first

  // The rest is about the computers without a defect.
  std::optional<std::string> domain{};  // empty: a workgroup
  const WindowsRelease* release = nullptr;
  std::vector<FoundNetwork> networks{};  // none: no adapter is described
  SeenDisks disks{};
};

// A new cluster has the release and the domain of most of its computers, or in a tie those that come first.
Validation validate_for_new_cluster(Transaction& tx, const std::vector<std::string>& names,
                                    const Expectations& expected);

// Validates computers that are nodes of the cluster, or are to be added.
Validation validate_for_cluster(Transaction& tx, const std::string& cluster_id, const std::vector<std::string>& names,
                                const Expectations& expected);

// Returns the first defect of a computer that is to be added, with its cause. Being a node already is one.
Status check_newcomer(Transaction& tx, const std::string& cluster_id, const std::string& name,
                      const WindowsRelease* configured);

}  // namespace clus::model
