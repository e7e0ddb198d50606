#include "model/resources/resource_types.hpp"

#include "model/hosting/dll_types.hpp"
#include "model/ground/keys.hpp"
#include "model/catalog/names.hpp"
#include "model/registry/tree.hpp"
#include "model/state/resources/dll_rows.hpp"
#include "model/state/resources/resource_rows.hpp"
#include "model/state/standing.hpp"

namespace clus::model {
namespace {

std::string key_of(const std::string& cluster_id, const std::string& name) {
  return keys::reg_object(cluster_id, ObjectKind::ResourceType, name);
}

// A type goes by the name of its key.
bool may_be_key(const std::string& name) {
  return check_object_name(name) && name.find('\\') == std::string::npos &&
         !registry::is_longer(name, registry::kMaxKeyName);
}

}  // namespace

Status create_type(Context context, const std::string& cluster_id, const ResourceType& type) {
  if (registry::is_longer(type.name, registry::kMaxKeyName))
    return limit::exceeded(Error::InvalidName, "The name of the resource type has",
                           limit::count(registry::kMaxKeyName, "characters"), "Shorten it.");
  if (!may_be_key(type.name)) return Error::InvalidName;
  if (type.dll.empty() || type.looks_alive_ms == 0 || type.is_alive_ms == 0) return Error::InvalidParameter;
  return run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    if (const auto cluster = complete_cluster(tx, cluster_id); !cluster) return cluster.error();
    if (tx.read(key_of(cluster_id, type.name)) && !claim_type(tx, cluster_id, type.name)) return Error::ObjectAlreadyExists;
    write_type(tx, cluster_id, type);
    type_is_made(tx, cluster_id, type.name);
    touch_holder(tx, cluster_id, ObjectKind::ResourceType);
    return {};
  }, {{kOfferedDlls}, {}});
}

Status delete_type(Context context, const std::string& cluster_id, const std::string& name) {
  if (!may_be_key(name)) return Error::ResourceTypeNotFound;
  return run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    if (const auto cluster = complete_cluster(tx, cluster_id); !cluster) return cluster.error();
    const auto type = tx.read(key_of(cluster_id, name));
    if (!type) return Error::ResourceTypeNotFound;
    if (!resources_of_types(tx, cluster_id, {type->name}).empty()) return Error::DirNotEmpty;
    erase_object(tx, cluster_id, ObjectKind::ResourceType, type->name);
    type_is_deleted(tx, cluster_id, type->name);
    touch_holder(tx, cluster_id, ObjectKind::ResourceType);
    return {};
  });
}

}  // namespace clus::model
