#pragma once
// Affinity rules, which keep groups together or apart, by node or by fault domain. Each rule is a registry key below
// AffinityRules, named by its id, with the values Name, RuleType, Groups (ids), Enabled and optionally
// SoftAntiAffinity.
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "failover/affinity.hpp"
#include "model/ground/transaction.hpp"
#include "model/state/groups/peers.hpp"

namespace clus::model {

// Returns the registry keys of all affinity rules that include a group, whether enabled or not.
Rows rules_naming(Transaction& tx, const std::string& cluster_id, const std::string& group_id);

// Evaluates a cluster's affinity rules and anti-affinity classes within one transaction. Caches the rules, and follows
// the transaction's writes to groups.
class Affinities {
 public:
  Affinities(Transaction& tx, std::string cluster_id) : tx_(tx), cluster_id_(std::move(cluster_id)) {}

  // Returns a group's affinity constraints, with the nodes on which the related groups run.
  failover::Affinity of(const std::string& group_id);

  // Returns the other groups that share an enabled affinity rule or an anti-affinity class with a group.
  std::vector<std::string> related_to(const std::string& group_id);

  // Calls `wake` for the groups of related_to(). Skips those that were woken before, unless their rows have changed.
  void wake_related(const std::string& group_id, const std::function<void(const std::string& id)>& wake);

 private:
  struct Rule {
    std::string key;
    failover::RuleType type = failover::RuleType::None;
    bool soft = false;
    std::vector<std::string> groups;
  };
  std::vector<const Rule*> rules_of(const std::string& group_id);  // returns only enabled rules
  Terms classes_of(const std::string& group_id);
  Peers& peers_in_rule(const Rule& rule);
  Peers& peers_in_class(const std::string& name);
  Peers& track(std::map<std::string, Peers>& tracked, const std::string& name, const std::vector<std::string>& groups);
  std::vector<Peers*> peers_of(const std::string& group_id);
  void follow_writes();
  std::map<failover::NodeNumber, std::string> domains();

  Transaction& tx_;
  const std::string cluster_id_;
  std::optional<bool> has_rules_;
  std::map<std::string, std::optional<Rule>> rules_;  // cache by store key; nullopt for a disabled rule
  std::map<std::string, Peers> peers_by_rule_, peers_by_class_;
  std::multimap<std::string, Peers*> peers_by_group_;
  std::optional<std::size_t> followed_until_;  // the position for Transaction::changed_since()
};

}  // namespace clus::model
