#include "model/state/groups/affinities.hpp"

#include <algorithm>

#include "base/numbers.hpp"
#include "base/text.hpp"
#include "model/catalog/common_properties.hpp"
#include "model/ground/keys.hpp"
#include "model/state/groups/group_rows.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/objects/status.hpp"

namespace clus::model {
namespace {

using failover::NodeNumber;
using failover::RuleType;

}  // namespace

Rows rules_naming(Transaction& tx, const std::string& cluster_id, const std::string& group_id) {
  return tx.find(indexes::kRulesByGroup, cluster_id, {group_id});
}

std::vector<const Affinities::Rule*> Affinities::rules_of(const std::string& group_id) {
  if (!has_rules_) has_rules_ = tx_.any(keys::reg_objects(cluster_id_, ObjectKind::AffinityRule));
  std::vector<const Rule*> found;
  if (!*has_rules_) return found;
  for (const std::string& key : tx_.find_keys(indexes::kRulesByGroup, cluster_id_, {group_id})) {
    const auto [known, is_new] = rules_.try_emplace(key);
    std::optional<Rule>& rule = known->second;
    const auto row = is_new ? tx_.read(key) : std::nullopt;
    if (row && number_of(*row, ObjectKind::AffinityRule, "Enabled") != 0)
      rule = Rule{static_cast<RuleType>(number_of(*row, ObjectKind::AffinityRule, "RuleType")),
                  number_of(*row, ObjectKind::AffinityRule, "SoftAntiAffinity") != 0, row->list("Groups")};
    if (rule) found.push_back(&*rule);
  }
  return found;
}

std::optional<NodeNumber> Affinities::host_of(const std::string& group_id) {
  const auto key = tx_.read(keys::reg_group(cluster_id_, group_id));
  const auto row = tx_.read(keys::run_group(cluster_id_, group_id));
  if (!key || !row || has_only_offline(tx_, cluster_id_, *key)) return std::nullopt;
  const failover::Place place = read_place(*row);
  // Count a drained group that is about to fail back as already on its old node, so that related groups follow it.
  const NodeNumber resting = place.due_back_on() != 0 ? place.due_back_on() : place.owner();
  const NodeNumber host = place.is_moving() ? place.target() : resting;
  const auto node = tx_.read(keys::run_node(cluster_id_, host));
  const bool up = node && node->number(value::kState) == static_cast<std::uint32_t>(NodeState::Up);
  return up ? std::optional(host) : std::nullopt;
}

std::vector<NodeNumber> Affinities::hosts_of(const std::vector<std::string>& groups, const std::string& but) {
  std::vector<NodeNumber> hosts;
  for (const std::string& id : groups)
    if (const auto host = id == but ? std::nullopt : host_of(id)) hosts.push_back(*host);
  return hosts;
}

// Returns each node's fault domain in folded case: its FaultDomainId, or else the first entry of its FaultDomain list.
std::map<NodeNumber, std::string> Affinities::domains() {
  std::map<NodeNumber, std::string> found;
  for (const auto& [key, node] : tx_.list(keys::reg_objects(cluster_id_, ObjectKind::Node))) {
    const auto domains = node.list("FaultDomain");
    std::string domain = node.text("FaultDomainId");
    if (domain.empty() && !domains.empty()) domain = domains.front();
    if (!domain.empty()) found[stored_number(node.name)] = fold_case(domain);
  }
  return found;
}

std::vector<std::string> Affinities::rivals_of(const std::string& group_id) {
  const auto key = tx_.read(keys::reg_group(cluster_id_, group_id));
  const Terms classes = key ? indexes::kGroupsByClass.terms(*key) : Terms();
  std::vector<std::string> rivals;
  if (classes.empty()) return rivals;
  for (const auto& [at, group] : tx_.find(indexes::kGroupsByClass, cluster_id_, classes))
    if (group.name != group_id) rivals.push_back(group.name);
  return rivals;
}

std::vector<std::string> Affinities::related_to(const std::string& group_id) {
  std::vector<std::string> related = rivals_of(group_id);
  for (const Rule* rule : rules_of(group_id)) related.insert(related.end(), rule->groups.begin(), rule->groups.end());
  std::erase(related, group_id);
  return related;
}

failover::Affinity Affinities::of(const std::string& group_id) {
  failover::Affinity affinity;
  for (const Rule* rule : rules_of(group_id))
    affinity.rules.push_back({rule->type, rule->soft, hosts_of(rule->groups, group_id)});
  if (!affinity.rules.empty()) affinity.domains = domains();
  const auto rivals = rivals_of(group_id);
  if (rivals.empty()) return affinity;
  affinity.rivals = hosts_of(rivals, group_id);
  const auto root = tx_.read(keys::reg(cluster_id_, ""));
  affinity.rivals_are_barred = root && number_of(*root, ObjectKind::Cluster, "ClusterEnforcedAntiAffinity") != 0;
  return affinity;
}

}  // namespace clus::model
