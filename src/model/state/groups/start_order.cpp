#include "model/state/groups/start_order.hpp"

#include "model/ground/keys.hpp"
#include "model/state/groups/group_rows.hpp"
#include "model/state/groups/group_set.hpp"
#include "model/state/objects/status.hpp"

namespace clus::model {
namespace {

failover::ProviderGroup provider_group(Transaction& tx, const std::string& cluster_id, const std::string& id) {
  const auto key = tx.read(keys::reg_group(cluster_id, id));
  const auto row = tx.read(keys::run_group(cluster_id, id));
  if (!key || !row) return {};
  const GroupState state = group_state(tx, cluster_id, *key);
  return {state, in_state_since(*row, state)};
}

failover::ProviderSet provider_set(Transaction& tx, const std::string& cluster_id, const GroupSet& set) {
  failover::ProviderSet provider{set.setting, set.count, set.delay_s, {}, false};
  for (const std::string& id : set.groups) provider.groups.push_back(provider_group(tx, cluster_id, id));
  return provider;
}

// One that is gone is waited for until it, or its dependent, says otherwise.
failover::ProviderSet provider_elsewhere(Transaction& tx, const SetElsewhere& set) {
  const auto found = find_elsewhere(tx, set);
  failover::ProviderSet provider = found ? provider_set(tx, found->cluster_id, found->set) : failover::ProviderSet{};
  if (!found) provider.groups.push_back({});
  provider.elsewhere = true;
  return provider;
}

}  // namespace

failover::StartOrder StartOrders::of(const std::string& group_id, std::int64_t now_ms) {
  if (graph_.empty()) return {};
  failover::Providers providers;
  for (const std::string& id : graph_.providers(group_id)) {
    const GroupSet* set = graph_.set(id);
    if (set)
      providers.sets.push_back(provider_set(tx_, cluster_id_, *set));
    else
      providers.groups.push_back(provider_group(tx_, cluster_id_, id));
  }
  if (const GroupSet* own = graph_.set_of(group_id))
    for (const SetElsewhere& each : own->elsewhere) providers.sets.push_back(provider_elsewhere(tx_, each));
  return failover::start_order(providers, now_ms);
}

std::vector<std::string> StartOrders::stopped_providers_of(const std::string& group_id) {
  std::vector<std::string> stopped;
  if (graph_.empty()) return stopped;
  const auto next = [&](const std::string& id) {
    if (const GroupSet* const set = graph_.set(id)) return set->groups;
    const GroupState state = id == group_id ? GroupState::Pending : provider_group(tx_, cluster_id_, id).state;
    if (state == GroupState::Online) return std::vector<std::string>();
    if (state == GroupState::Offline) stopped.push_back(id);
    std::vector<std::string> providers = graph_.dependencies().providers(id);
    if (const GroupSet* const own = graph_.set_of(id))
      for (std::string& each : graph_.dependencies().providers(own->id)) providers.push_back(std::move(each));
    return providers;
  };
  (void)find_nearest(group_id, next, [](const std::string&) { return false; });
  return stopped;
}

}  // namespace clus::model
