#pragma once
// The Windows Server release that a cluster or node reports. The version numbers are stored in the registry key of the
// cluster or node, and a missing value has the default of its property.
#include <cstdint>
#include <string>
#include <string_view>

#include "base/windows_release.hpp"
#include "model/catalog/object_kind.hpp"
#include "model/catalog/property.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

// Returns whether a user chose a Windows Server release for the cluster: when creating it, in a cluster file, by adding
// a newer node, or by an upgrade. Only then are the properties of later releases hidden.
bool has_chosen_release(const Record& root);
bool has_chosen_release(Transaction& tx, const std::string& cluster_id);

// Flag in a cluster's row: at its creation, the configuration or a simulated computer named a Windows Server release.
inline constexpr char kCreatedWithRelease[] = "WithRelease";

// Returns the version at which the cluster operates, made of its functional level and upgrade version.
std::uint32_t cluster_version_in(const Record& root);
// Stores the cluster's functional level and upgrade version. Afterwards, has_chosen_release() is true.
void set_cluster_version(Record& root, std::uint32_t version);

OsVersion os_version_in(const Record& node);
std::uint32_t highest_version_in(const Record& node);
void set_release(Record& node, const WindowsRelease& release);

// Returns false for an alias, and for a property that the cluster's release has dropped, unless the object's key stores
// a value for that property.
bool is_listed(const Property& property, const Record& key);

// Hides the common properties of a cluster or node that were introduced after its chosen Windows Server release. A
// property that is stored in the object's key, for example by a cluster file, is never hidden.
class ReleaseFilter {
 public:
  ReleaseFilter(Transaction& tx, const std::string& cluster_id, ObjectKind kind, const Record& key);

  bool lacks(std::string_view property) const;
  const WindowsRelease* release() const { return release_; }  // null if no properties are hidden

 private:
  const Record& key_;
  const WindowsRelease* release_ = nullptr;
};

}  // namespace clus::model
