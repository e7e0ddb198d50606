#include "api/groups/move_options.hpp"

#include <algorithm>
#include <chrono>

#include "base/sleep.hpp"
#include "model/groups/groups.hpp"
#include "model/properties/property_list.hpp"
#include "model/catalog/standard_types.hpp"

namespace clus::api {

Status check_options(DWORD flags, DWORD known, const void* buffer, DWORD size) {
  return (flags & ~known) != 0 || (!buffer && size != 0) ? Error::InvalidParameter : Error::None;
}

bool asks_for_live_migration(const void* buffer, DWORD size) {
  if (size == 0) return false;
  const auto listed = model::read_property_list({static_cast<const char*>(buffer), size});
  return listed && std::any_of(listed->begin(), listed->end(), [](const model::ListedProperty& each) {
    return model::same_name(each.name, model::kVirtualMachineTypeName) && !each.values.empty() &&
           each.values.front().data == model::number_bytes(model::kLiveMigration);
  });
}

Result<std::uint32_t> node_in(const ClusterObject& cluster, HNODE hNode) {
  if (!hNode) return std::uint32_t{0};
  const auto node = changeable_node(hNode);
  if (!node) return node.error();
  if ((*node)->cluster->id() != cluster.id()) return Error::InvalidParameter;
  return (*node)->number;
}

Result<model::Destination> destination_of(const GroupObject& group, HNODE hNode) {
  const auto node = node_in(*group.cluster, hNode);
  if (!node) return node.error();
  model::Destination to;
  to.node = *node;
  return to;
}

Status wait_until_settled(const GroupObject& group) {
  using Clock = std::chrono::steady_clock;
  constexpr std::chrono::milliseconds kStep{5};
  constexpr std::chrono::seconds kPatience{60};       // with other groups, on which nothing of this one has an influence
  for (auto last_moved = Clock::now();;) {
    if (const auto view = group.cluster->look(); !view) return view.error();
    const auto progress = model::group_progress(group.cluster->model(), group.cluster->id(), group.id);
    if (!progress) return progress.error();
    if (progress->under_way) last_moved = Clock::now();
    const bool goes_on = progress->under_way || (progress->due && Clock::now() - last_moved < kPatience);
    if (progress->outcome != Error::IoPending || !goes_on) return progress->outcome;
    sleep_us(std::chrono::microseconds(kStep).count());
  }
}

}  // namespace clus::api
