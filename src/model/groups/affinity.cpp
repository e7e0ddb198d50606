#include "model/groups/affinity.hpp"

#include <algorithm>

#include "base/contains.hpp"
#include "model/groups/wake.hpp"
#include "model/hosting/hosting.hpp"
#include "model/hosting/settle.hpp"
#include "model/ground/keys.hpp"
#include "model/state/groups/affinities.hpp"
#include "model/state/objects/object_names.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/objects/status.hpp"
#include "model/state/refusals.hpp"

namespace clus::model {
namespace {

using failover::RuleType;

std::string rule_key(const std::string& cluster_id, const std::string& id) {
  return keys::reg_object(cluster_id, ObjectKind::AffinityRule, id);
}

// Adds a group to one rule, or removes it; `how` returns what speaks against it. Groups that the rule kept waiting may
// start. One that is offline keeps no other from any node.
template <class How>
Status change_groups(Context context, const std::string& cluster_id, const std::string& name,
                     const std::string& group_id, How&& how) {
  return change_conditions(context, cluster_id, [&](Transaction& tx, Hosting& hosting) -> Status {
    auto key = find_object(tx, cluster_id, ObjectKind::AffinityRule, name);
    if (!key) return Error::NotFound;
    auto groups = key->list("Groups");
    if (const Status changed = how(tx, groups); !changed) return changed;
    key->set_list("Groups", groups);
    tx.write(rule_key(cluster_id, key->name), *key);
    wake_waiting(tx, hosting, cluster_id, {group_id});
    const auto group = tx.read(keys::reg_group(cluster_id, group_id));
    if (group && !has_only_offline(tx, cluster_id, *group)) wake_waiting(tx, hosting, cluster_id, groups);
    return {};
  });
}

}  // namespace

Status create_affinity_rule(Context context, const std::string& cluster_id, const std::string& name, RuleType type) {
  const std::string id = make_guid(context.clock, context.random);
  return change_conditions(context, cluster_id, [&](Transaction& tx, Hosting&) -> Status {
    if (const Status free = may_be_called(tx, cluster_id, ObjectKind::AffinityRule, name); !free) return free;
    Record key{id, {}};
    key.set_text("Name", name);
    key.set_number("RuleType", static_cast<std::uint32_t>(type));
    key.set_list("Groups", {});
    key.set_number("Enabled", 1);
    write_object(tx, cluster_id, ObjectKind::AffinityRule, key);
    touch_holder(tx, cluster_id, ObjectKind::AffinityRule);
    return {};
  });
}

Status remove_affinity_rule(Context context, const std::string& cluster_id, const std::string& name) {
  return change_conditions(context, cluster_id, [&](Transaction& tx, Hosting& hosting) -> Status {
    const auto rule = find_object(tx, cluster_id, ObjectKind::AffinityRule, name);
    if (!rule) return Error::NotFound;
    wake_waiting(tx, hosting, cluster_id, rule->list("Groups"));
    erase_object(tx, cluster_id, ObjectKind::AffinityRule, rule->name);
    touch_holder(tx, cluster_id, ObjectKind::AffinityRule);
    return {};
  });
}

Result<std::string> find_affinity_rule(Context context, const std::string& cluster_id, const std::string& name) {
  const auto rule = find_object(context, cluster_id, ObjectKind::AffinityRule, name);
  if (!rule) return rule.error();
  if (!*rule) return Error::NotFound;
  return (*rule)->name;
}

Status add_group_to_rule(Context context, const std::string& cluster_id, const std::string& name,
                         const std::string& group_id) {
  return change_groups(context, cluster_id, name, group_id, [&](Transaction& tx, std::vector<std::string>& groups) -> Status {
    if (!tx.read(keys::reg_group(cluster_id, group_id))) return refusal::kGroupGone;
    if (contains(groups, group_id)) return Error::ObjectAlreadyExists;
    groups.push_back(group_id);
    return {};
  });
}

Status remove_group_from_rule(Context context, const std::string& cluster_id, const std::string& name,
                              const std::string& group_id) {
  return change_groups(context, cluster_id, name, group_id, [&](Transaction&, std::vector<std::string>& groups) -> Status {
    return std::erase(groups, group_id) > 0 ? Error::None : Error::NotFound;
  });
}

void forget_in_rules(Transaction& tx, const std::string& cluster_id, const std::string& group_id) {
  for (auto& [key, rule] : rules_naming(tx, cluster_id, group_id)) {
    auto groups = rule.list("Groups");
    std::erase(groups, group_id);
    rule.set_list("Groups", groups);
    tx.write(key, rule);
  }
}

}  // namespace clus::model
