#include "failover/failback.hpp"

#include "base/contains.hpp"
#include "failover/candidates.hpp"

namespace clus::failover {
namespace {

constexpr std::int64_t kDay_ms = 24 * kHour_ms;

}  // namespace

NodeNumber way_back(const Group& group, const World& world) {
  const auto able = candidates(group, world);
  for (const NodeNumber node : group.preferred) {
    if (node == group.place.owner()) return 0;
    if (contains(able, node) && !group.place.has_failed_on(node)) return node;
  }
  return 0;
}

bool has_window(const Group& group) {
  return group.back_from_h <= 23 && group.back_to_h <= 23 && group.back_from_h != group.back_to_h;
}

std::int64_t failback_time(const Group& group, std::int64_t now_ms, std::int64_t utc_offset_ms) {
  if (!has_window(group)) return now_ms;
  const std::int64_t today = ((now_ms + utc_offset_ms) % kDay_ms + kDay_ms) % kDay_ms;  // ms since local midnight
  const std::int64_t from = group.back_from_h * kHour_ms, to = group.back_to_h * kHour_ms;
  const bool open = from < to ? from <= today && today < to : today >= from || today < to;
  if (open) return now_ms;
  return now_ms + (from - today + kDay_ms) % kDay_ms;
}

std::int64_t go_home(Group& group, const World& world) {
  if (!group.preferred.empty() && group.place.owner() == group.preferred.front()) group.place.came_home();
  const NodeNumber home = group.place.memory().away && group.goes_back ? way_back(group, world) : 0;
  if (home == 0) return 0;
  const std::int64_t offset_ms = has_window(group) && world.utc_offset_ms ? world.utc_offset_ms() : 0;
  const std::int64_t when = failback_time(group, world.now_ms, offset_ms);
  if (when > world.now_ms) return when;
  group.place.move(home, MoveReason::Failback);  // failback stays pending until arrival, in case `home` fails first
  return 0;
}

void follow_recall(Group& group, const World& world) {
  Place& place = group.place;
  const NodeNumber node = place.memory().recalled_to;
  if (node == 0 || has_lock(group)) return;
  const bool is_due_back = place.due_back_on() != 0;
  place.end_recall();
  // End a failback to the resumed node, which would otherwise move the locked group after all.
  if (group.locked && way_back(group, world) == node) place.came_home();
  if (node == place.owner() || group.locked || !suits(group, world, node)) return;
  const bool fails_back = place.memory().away && group.goes_back && way_back(group, world) == node;
  const bool leaves_paused = !world.takes_groups(place.owner());
  if (is_due_back || (!place.is_moving() && (fails_back || leaves_paused))) place.move(node, MoveReason::Resume);
}

}  // namespace clus::failover
