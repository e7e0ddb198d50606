#pragma once
// Affinity rules, which keep groups together or apart, by node or by fault domain. Each rule is a registry key below
// AffinityRules, named by its id, with the values Name, RuleType, Groups (ids), Enabled and optionally
// SoftAntiAffinity.
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "failover/affinity.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

// Returns the registry keys of all affinity rules that include a group, whether enabled or not.
Rows rules_naming(Transaction& tx, const std::string& cluster_id, const std::string& group_id);

// Evaluates a cluster's affinity rules and anti-affinity classes within one transaction. Caches the rules, but rereads
// the owners of groups on every call.
class Affinities {
 public:
  Affinities(Transaction& tx, std::string cluster_id) : tx_(tx), cluster_id_(std::move(cluster_id)) {}

  // Returns a group's affinity constraints, with the nodes on which the related groups run. A moving group counts on
  // its target node. A group does not count if all its resources are offline or its node is down.
  failover::Affinity of(const std::string& group_id);

  // Returns the other groups that share an enabled affinity rule or an anti-affinity class with a group.
  std::vector<std::string> related_to(const std::string& group_id);

 private:
  struct Rule {
    failover::RuleType type = failover::RuleType::None;
    bool soft = false;
    std::vector<std::string> groups;
  };
  std::vector<const Rule*> rules_of(const std::string& group_id);   // returns only enabled rules
  std::vector<std::string> rivals_of(const std::string& group_id);  // groups that share an anti-affinity class
  std::optional<failover::NodeNumber> host_of(const std::string& group_id);
  std::vector<failover::NodeNumber> hosts_of(const std::vector<std::string>& groups, const std::string& but);
  std::map<failover::NodeNumber, std::string> domains();

  Transaction& tx_;
  const std::string cluster_id_;
  std::optional<bool> has_rules_;
  std::map<std::string, std::optional<Rule>> rules_;  // cache by store key; nullopt for a disabled rule
};

}  // namespace clus::model
