#include "model/state/nodes/releases.hpp"

#include "model/catalog/standard_objects.hpp"
#include "model/ground/keys.hpp"

namespace clus::model {

bool has_chosen_release(const Record& root) { return root.find(kFunctionalLevel) != nullptr; }

bool has_chosen_release(Transaction& tx, const std::string& cluster_id) {
  const auto root = tx.read(keys::reg(cluster_id, ""));
  return root && has_chosen_release(*root);
}

std::uint32_t cluster_version_in(const Record& root) {
  constexpr std::uint32_t kUsual = kDefaultRelease.highest_version;
  return cluster_version_of(root.number(kFunctionalLevel, functional_level_of(kUsual)),
                            root.number(kUpgradeVersion, upgrade_version_of(kUsual)));
}

void set_cluster_version(Record& root, std::uint32_t version) {
  root.set_number(kFunctionalLevel, functional_level_of(version));
  root.set_number(kUpgradeVersion, upgrade_version_of(version));
}

OsVersion os_version_in(const Record& node) {
  constexpr OsVersion kUsual = kDefaultRelease.os;
  return {node.number("MajorVersion", kUsual.major_version), node.number("MinorVersion", kUsual.minor_version),
          node.number("BuildNumber", kUsual.build)};
}

std::uint32_t highest_version_in(const Record& node) {
  return node.number(kNodeHighestVersion, kDefaultRelease.highest_version);
}

void set_release(Record& node, const WindowsRelease& release) {
  node.set_number("MajorVersion", release.os.major_version);
  node.set_number("MinorVersion", release.os.minor_version);
  node.set_number("BuildNumber", release.os.build);
  node.set_number(kNodeHighestVersion, release.highest_version);
  node.set_number(kNodeLowestVersion, release.lowest_version);
}

bool is_listed(const Property& property, const Record& key) {
  if (property.last_level == Property{}.last_level) return !property.is_alias;
  return key.find(property.name) != nullptr || functional_level_of(cluster_version_in(key)) <= property.last_level;
}

ReleaseFilter::ReleaseFilter(Transaction& tx, const std::string& cluster_id, ObjectKind kind, const Record& key)
    : key_(key) {
  if (kind == ObjectKind::Cluster && has_chosen_release(key))
    release_ = &release_of_cluster_version(cluster_version_in(key));
  if (kind == ObjectKind::Node && has_chosen_release(tx, cluster_id)) release_ = &release_of(os_version_in(key));
}

bool ReleaseFilter::lacks(std::string_view property) const {
  const WindowsRelease* const first = release_ ? release_that_introduced(property) : nullptr;
  return first && first->os > release_->os && !key_.find(property);
}

}  // namespace clus::model
