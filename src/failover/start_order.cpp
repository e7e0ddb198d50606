#include "failover/start_order.hpp"

#include <algorithm>
#include <optional>

namespace clus::failover {
namespace {

std::size_t needed(std::uint32_t count, std::size_t groups) {
  if (count == kMajorityOfGroups) return groups == 0 ? 0 : groups / 2 + 1;
  return std::min<std::size_t>(count, groups);
}

// When the set is, or was, ready; nothing: not before another of its groups is online.
std::optional<std::int64_t> ready_at(const ProviderSet& set) {
  std::vector<std::int64_t> since;
  for (const ProviderGroup& group : set.groups)
    if (group.state == GroupState::Online) since.push_back(group.online_since_ms);
  const std::size_t enough = needed(set.count, set.groups.size());
  if (since.size() < enough) return std::nullopt;
  if (enough == 0 || set.setting != StartupSetting::Delay) return 0;
  std::sort(since.begin(), since.end());
  return since[enough - 1] + std::int64_t{set.delay_s} * 1'000;
}

}  // namespace

StartOrder start_order(const Providers& providers, std::int64_t now_ms) {
  for (const ProviderGroup& group : providers.groups)
    if (group.state != GroupState::Online) return {false, 0};
  std::int64_t at_ms = 0;
  for (const ProviderSet& set : providers.sets) {
    const auto ready = ready_at(set);
    if (!ready && !set.elsewhere) return {false, 0};
    at_ms = std::max(at_ms, ready.value_or(now_ms + kLookElsewhere_ms));
  }
  return at_ms <= now_ms ? StartOrder{} : StartOrder{false, at_ms};
}

std::uint32_t set_status(std::uint32_t count, const std::vector<GroupState>& groups) {
  const auto online = static_cast<std::size_t>(std::count(groups.begin(), groups.end(), GroupState::Online));
  const bool pending = std::find(groups.begin(), groups.end(), GroupState::Pending) != groups.end();
  const bool ready = !groups.empty() && online >= needed(count, groups.size());
  return (pending ? kSetPending : 0) | (ready ? kSetOnline : 0);
}

}  // namespace clus::failover
