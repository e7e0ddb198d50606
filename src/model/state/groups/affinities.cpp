#include "model/state/groups/affinities.hpp"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

#include "base/numbers.hpp"
#include "base/text.hpp"
#include "model/catalog/common_properties.hpp"
#include "model/ground/keys.hpp"
#include "model/state/objects/objects.hpp"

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
      rule = Rule{key, static_cast<RuleType>(number_of(*row, ObjectKind::AffinityRule, "RuleType")),
                  number_of(*row, ObjectKind::AffinityRule, "SoftAntiAffinity") != 0, row->list("Groups")};
    if (rule) found.push_back(&*rule);
  }
  return found;
}

Terms Affinities::classes_of(const std::string& group_id) {
  const auto key = tx_.read(keys::reg_group(cluster_id_, group_id));
  return key ? indexes::kGroupsByClass.terms(*key) : Terms();
}

Peers& Affinities::track(std::map<std::string, Peers>& tracked, const std::string& name,
                         const std::vector<std::string>& groups) {
  (void)tx_.changed_since(followed_until_);
  Peers& peers = tracked.try_emplace(name, tx_, cluster_id_, groups).first->second;
  for (const std::string& id : peers.groups()) peers_by_group_.emplace(id, &peers);
  return peers;
}

Peers& Affinities::peers_in_rule(const Rule& rule) {
  const auto known = peers_by_rule_.find(rule.key);
  return known != peers_by_rule_.end() ? known->second : track(peers_by_rule_, rule.key, rule.groups);
}

Peers& Affinities::peers_in_class(const std::string& name) {
  if (const auto known = peers_by_class_.find(name); known != peers_by_class_.end()) return known->second;
  std::vector<std::string> groups;
  for (auto& [key, group] : tx_.find(indexes::kGroupsByClass, cluster_id_, {name}))
    groups.push_back(std::move(group.name));
  return track(peers_by_class_, name, groups);
}

std::vector<Peers*> Affinities::peers_of(const std::string& group_id) {
  follow_writes();
  std::vector<Peers*> all;
  for (const std::string& name : classes_of(group_id)) all.push_back(&peers_in_class(name));
  for (const Rule* rule : rules_of(group_id)) all.push_back(&peers_in_rule(*rule));
  return all;
}

// Passes the transaction's latest writes on to the tracked classes and rules. Drops them all if the registry key of a
// group has changed, because that key lists the group's classes and resources.
void Affinities::follow_writes() {
  if (!followed_until_) return;
  const std::string settings = keys::reg_objects(cluster_id_, ObjectKind::Group);
  const std::string groups = keys::run_groups(cluster_id_), resources = keys::run_resources(cluster_id_);
  for (const std::string& key : tx_.changed_since(followed_until_)) {
    if (key.starts_with(settings) || settings.starts_with(key)) {
      peers_by_group_.clear();
      peers_by_rule_.clear();
      peers_by_class_.clear();
      return;
    }
    std::string id;
    if (key.starts_with(groups)) id = key.substr(groups.size());
    if (key.starts_with(resources)) id = tx_.read(key).value_or(Record{}).text(value::kGroup);
    for (auto [at, end] = peers_by_group_.equal_range(id); at != end; ++at) at->second->note_change(id);
  }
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

std::vector<std::string> Affinities::related_to(const std::string& group_id) {
  std::vector<std::string> related;
  for (const Peers* peers : peers_of(group_id))
    related.insert(related.end(), peers->groups().begin(), peers->groups().end());
  std::erase(related, group_id);
  return related;
}

void Affinities::wake_related(const std::string& group_id, const std::function<void(const std::string&)>& wake) {
  std::set<std::string> related;
  for (const Peers* peers : peers_of(group_id)) related.insert(peers->unwoken().begin(), peers->unwoken().end());
  related.erase(group_id);
  for (const std::string& id : related) wake(id);
  follow_writes();  // waking a group writes its row, which is no reason to wake it again
  for (const std::string& id : related)
    for (auto [at, end] = peers_by_group_.equal_range(id); at != end; ++at) at->second->note_woken(id);
}

failover::Affinity Affinities::of(const std::string& group_id) {
  follow_writes();
  failover::Affinity affinity;
  for (const Rule* rule : rules_of(group_id))
    affinity.rules.push_back({rule->type, rule->soft, peers_in_rule(*rule).hosts(group_id)});
  if (!affinity.rules.empty()) affinity.domains = domains();
  for (const std::string& name : classes_of(group_id))
    std::ranges::copy(peers_in_class(name).hosts(group_id), std::back_inserter(affinity.rivals));
  if (affinity.rivals.empty()) return affinity;
  const auto root = tx_.read(keys::reg(cluster_id_, ""));
  affinity.rivals_are_barred = root && number_of(*root, ObjectKind::Cluster, "ClusterEnforcedAntiAffinity") != 0;
  return affinity;
}

}  // namespace clus::model
