#include "model/state/groups/affinities.hpp"

#include <algorithm>

#include "base/contains.hpp"
#include "base/text.hpp"
#include "model/keys.hpp"
#include "model/state/groups/group_rows.hpp"
#include "model/state/objects/common_properties.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/objects/status.hpp"

namespace clus::model {
namespace {

using failover::NodeNumber;
using failover::RuleType;

constexpr char kClassNames[] = "AntiAffinityClassNames";

bool have_one_in_common(const std::vector<std::string>& a, const std::vector<std::string>& b) {
  return std::any_of(a.begin(), a.end(), [&](const std::string& each) { return contains(b, each); });
}

RowIndex rule_index(Transaction& tx, const std::string& cluster_id) {
  return {tx, cluster_id, keys::reg_objects(cluster_id, ObjectKind::AffinityRule),
          [](const Record& rule) { return rule.list("Groups"); }};
}

RowIndex::Rows rules_at(Transaction& tx, const std::vector<std::string>& keys) {
  RowIndex::Rows rules;
  for (const std::string& key : keys)
    if (auto rule = tx.read(key)) rules.emplace_back(key, *std::move(rule));
  return rules;
}

}  // namespace

RowIndex::Rows rules_naming(Transaction& tx, const std::string& cluster_id, const std::string& group_id) {
  RowIndex index = rule_index(tx, cluster_id);
  if (const auto keys = index.keys_with(group_id)) return rules_at(tx, *keys);
  RowIndex::Rows rules = index.list();
  std::erase_if(rules, [&](const auto& rule) { return !contains(rule.second.list("Groups"), group_id); });
  return rules;
}

std::vector<Affinities::Rule> Affinities::enabled_among(const RowIndex::Rows& rows) {
  std::vector<Rule> rules;
  for (const auto& [key, rule] : rows)
    if (number_of(rule, ObjectKind::AffinityRule, "Enabled") != 0)
      rules.push_back({static_cast<RuleType>(number_of(rule, ObjectKind::AffinityRule, "RuleType")),
                       number_of(rule, ObjectKind::AffinityRule, "SoftAntiAffinity") != 0, rule.list("Groups")});
  return rules;
}

std::vector<Affinities::Rule> Affinities::rules_of(const std::string& group_id) {
  if (!rules_) {
    RowIndex index = rule_index(tx_, cluster_id_);
    if (const auto keys = index.keys_with(group_id)) return enabled_among(rules_at(tx_, *keys));
    rules_ = enabled_among(index.list());
  }
  std::vector<Rule> found;
  for (const Rule& rule : *rules_)
    if (contains(rule.groups, group_id)) found.push_back(rule);
  return found;
}

const std::map<std::string, std::vector<std::string>>& Affinities::classes() {
  if (!classes_) {
    classes_.emplace();
    for (const auto& [key, group] : tx_.list(keys::reg_objects(cluster_id_, ObjectKind::Group)))
      if (auto names = group.list(kClassNames); !names.empty()) classes_->emplace(group.name, std::move(names));
  }
  return *classes_;
}

std::optional<NodeNumber> Affinities::host_of(const std::string& group_id) {
  const auto key = tx_.read(keys::reg_group(cluster_id_, group_id));
  const auto row = tx_.read(keys::run_group(cluster_id_, group_id));
  if (!key || !row || has_only_offline(tx_, cluster_id_, *key)) return std::nullopt;
  const failover::Place place = read_place(*row);
  const NodeNumber host = place.is_moving() ? place.target() : place.owner();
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

// FaultDomainId of the nodes, or else the first of the fault domains that they are in.
std::map<NodeNumber, std::string> Affinities::domains() {
  std::map<NodeNumber, std::string> found;
  for (const auto& [key, node] : tx_.list(keys::reg_objects(cluster_id_, ObjectKind::Node))) {
    const auto domains = node.list("FaultDomain");
    std::string domain = node.text("FaultDomainId");
    if (domain.empty() && !domains.empty()) domain = domains.front();
    if (!domain.empty()) found[static_cast<NodeNumber>(std::stoul(node.name))] = fold_case(domain);
  }
  return found;
}

std::vector<std::string> Affinities::rivals_of(const std::string& group_id) {
  const auto key = tx_.read(keys::reg_group(cluster_id_, group_id));
  const auto own = key ? key->list(kClassNames) : std::vector<std::string>();
  std::vector<std::string> rivals;
  if (own.empty()) return rivals;
  for (const auto& [id, names] : classes())
    if (id != group_id && have_one_in_common(names, own)) rivals.push_back(id);
  return rivals;
}

std::vector<std::string> Affinities::related_to(const std::string& group_id) {
  std::vector<std::string> related = rivals_of(group_id);
  for (const Rule& rule : rules_of(group_id)) related.insert(related.end(), rule.groups.begin(), rule.groups.end());
  std::erase(related, group_id);
  return related;
}

failover::Affinity Affinities::of(const std::string& group_id) {
  failover::Affinity affinity;
  for (const Rule& rule : rules_of(group_id))
    affinity.rules.push_back({rule.type, rule.soft, hosts_of(rule.groups, group_id)});
  if (!affinity.rules.empty()) affinity.domains = domains();
  const auto rivals = rivals_of(group_id);
  if (rivals.empty()) return affinity;
  affinity.rivals = hosts_of(rivals, group_id);
  const auto root = tx_.read(keys::reg(cluster_id_, ""));
  affinity.rivals_are_barred = root && number_of(*root, ObjectKind::Cluster, "ClusterEnforcedAntiAffinity") != 0;
  return affinity;
}

}  // namespace clus::model
