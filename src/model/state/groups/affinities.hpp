#pragma once
// Affinity rules: groups that run on the same node or in the same fault domain, or apart. A rule is a key below AffinityRules,
// named by its id, with the values Name, RuleType, Groups (ids), Enabled and, when set, SoftAntiAffinity.
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "failover/affinity.hpp"
#include "model/transaction.hpp"

namespace clus::model {

// Returns the rules that name a group, with their keys; those that are not enabled, too.
Rows rules_naming(Transaction& tx, const std::string& cluster_id, const std::string& group_id);

// What rules and classes say of the groups of a cluster within one transaction. Each rule is read once, when first
// needed. Where groups run is read whenever it is asked.
// Without rules a group that has no anti-affinity class costs two reads.
class Affinities {
 public:
  Affinities(Transaction& tx, std::string cluster_id) : tx_(tx), cluster_id_(std::move(cluster_id)) {}

  // A group runs on the node that has it, or that it is on its way to, unless all its resources are offline or that node is down.
  failover::Affinity of(const std::string& group_id);

  // The groups whose place may depend on where this one runs.
  std::vector<std::string> related_to(const std::string& group_id);

 private:
  struct Rule {
    failover::RuleType type = failover::RuleType::None;
    bool soft = false;
    std::vector<std::string> groups;
  };
  std::vector<const Rule*> rules_of(const std::string& group_id);   // that are enabled
  std::vector<std::string> rivals_of(const std::string& group_id);  // that share a class with it
  std::optional<failover::NodeNumber> host_of(const std::string& group_id);
  std::vector<failover::NodeNumber> hosts_of(const std::vector<std::string>& groups, const std::string& but);
  std::map<failover::NodeNumber, std::string> domains();

  Transaction& tx_;
  const std::string cluster_id_;
  std::optional<bool> has_rules_;
  std::map<std::string, std::optional<Rule>> rules_;  // by key; nothing: it is not enabled
};

}  // namespace clus::model
