#pragma once
// Decides which computers can be nodes of one cluster, and what that cluster gets from them. CreateCluster,
// AddClusterNode and Test-Cluster all ask here.
//
// Validation reports every defect. Setup refuses one only if a source shows Windows doing so, and otherwise advises of it.
// docs/reference/setup-refusals.md has each rule with its source.
#include <string>
#include <vector>

#include "model/state/computers/inventory.hpp"

namespace clus::model {

struct Defect {
  const char* subject;  // power, feature, membership, release, domain or network
  Error status;
  std::string why;
  const char* advice = nullptr;  // not null: setup goes on, and gives this remedy
  const char* remedy = nullptr;  // of a refusal. Released tests compare `why` in the reports of CreateCluster

  std::string with_remedy() const { return remedy ? why + " " + remedy : why; }
};

inline constexpr char kDuplicateAddressAdvice[] = "Give each node its own address, unless the adapter is behind NAT.";

// What the caller's request and configuration say.
struct Expectations {
  std::string domain{};          // of computers that name none; empty: not known
  bool is_domain_fixed = false;  // the computers cannot outvote it
  bool needs_one_domain = true;
  bool has_account = true;                  // the name of the cluster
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
  std::vector<std::vector<Defect>> defects;  // of each computer

  // The rest is about the computers that setup does not refuse.
  std::optional<std::string> domain{};  // empty: a workgroup
  const WindowsRelease* release = nullptr;
  std::vector<FoundNetwork> networks{};  // none: no adapter is described
  SeenDisks disks{};

  // Returns the first defect for which setup refuses a computer. Null: there is none.
  const Defect* refusal_of(std::size_t computer) const;
  void advise(const StrictMode& strict, const char* call) const;
};

// A new cluster has the release and the domain of most of its computers, or in a tie those that come first. If
// some have the previous release, it has that one, as during a rolling upgrade.
Validation validate_for_new_cluster(Transaction& tx, const std::vector<std::string>& names,
                                    const Expectations& expected);

// Validates computers that are nodes of the cluster, or are to be added.
Validation validate_for_cluster(Transaction& tx, const std::string& cluster_id, const std::vector<std::string>& names,
                                const Expectations& expected);

// Validates only the domains of a cluster's nodes, for an account that the cluster is to get. Without a `domain`, the
// computers choose one, as for a new cluster.
Validation validate_for_account(Transaction& tx, const std::string& cluster_id, const std::string& domain);

// Returns the refusal of a computer that is to be added, with its cause, and advises of its other defects.
Status check_newcomer(Transaction& tx, const std::string& cluster_id, const std::string& name,
                      const WindowsRelease* configured);

}  // namespace clus::model
