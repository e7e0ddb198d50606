#include "notify/shared_volume.hpp"

#include <algorithm>
#include <string_view>

#include "base/text.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/resources/virtual_disks.hpp"

namespace clus::notify {
namespace {

constexpr std::uint32_t kUnavailable = 0, kPaused = 1, kActive = 2, kRedirected = 3;   // CLUSTER_SHARED_VOLUME_STATE
constexpr std::uint32_t kBlockRedirected = 4;
constexpr std::uint64_t kNoDiskConnectivity = 1;     // VolumeRedirectedIOReasonNoDiskConnectivity
constexpr std::size_t kText = 260;                   // characters of each text, MAX_PATH
constexpr std::uint64_t kUserRequest = 1;            // RedirectedIOReasonUserRequest

void put(std::string& out, std::uint64_t number, int bytes) {
  for (int i = 0; i < bytes; ++i) out += static_cast<char>(number >> (8 * i));
}

// Cut to fit, terminated and filled up.
void put(std::string& out, std::string_view text) {
  std::u16string units = to_utf16(text).substr(0, kText - 1);
  units.resize(kText);
  for (const char16_t unit : units) put(out, unit, 2);
}

}  // namespace

std::uint32_t volume_state_in(const RowChange& row) {
  if (state_in(row) != static_cast<std::uint32_t>(ResourceState::Online) || !row.after) return kUnavailable;
  if (row.after->number(model::value::kVolumeMaintenance) != 0) return kPaused;
  const bool redirected = row.after->number(model::value::kRedirected) != 0 || row.after->number(model::value::kBackup) != 0;
  return redirected ? kRedirected : kActive;
}

std::string volume_info(Mirror& mirror, const Object& resource) {
  const Object* group = mirror.group_of(fold_case(resource.id));
  const Object* node = group ? mirror.find(ObjectType::Node, std::to_string(group->owner)) : nullptr;
  return volume_info_on(node ? node->name : std::string(), resource, true);
}

std::string volume_info_on(const std::string& node, const Object& resource, bool has_path) {
  std::string info;
  put(info, "\\\\?\\Volume{" + resource.volume_guid + "}\\");
  put(info, node);
  put(info, resource.volume_state == kActive && !has_path ? kBlockRedirected : resource.volume_state, 4);
  put(info, resource.volume.empty() ? std::string() : model::shared_volume_path(resource.volume));
  put(info, 0, 4);                                   // what follows is aligned to eight bytes
  put(info, resource.volume_state == kRedirected ? kUserRequest : 0, 8);
  put(info, has_path ? 0 : kNoDiskConnectivity, 8);
  return info;
}

}  // namespace clus::notify
