#include "model/cluster/name_resource.hpp"

#include "base/cause.hpp"
#include "base/text.hpp"
#include "model/ground/keys.hpp"
#include "model/ground/look.hpp"
#include "model/catalog/names.hpp"
#include "model/state/computers/access_names.hpp"
#include "model/state/resources/resource_rows.hpp"

namespace clus::model {

Result<NameResource> name_resource(Context context, const std::string& cluster_id) {
  NameResource kind = NameResource::None;
  const Status read = inspect(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    kind = NameResource::None;
    const auto root = tx.read(keys::reg(cluster_id, ""));
    const std::string id = root ? root->text("ClusterNameResource") : std::string();
    const auto resource = id.empty() ? std::nullopt : tx.read(keys::reg_resource(cluster_id, id));
    if (!resource) return {};
    const bool distributed = same_name(resource->text("Type"), "Distributed Network Name");
    kind = distributed ? NameResource::DistributedNetworkName : NameResource::NetworkName;
    return {};
  });
  if (!read) return read.error();
  return kind;
}

Result<bool> is_name_resource(Context context, const std::string& cluster_id, const std::string& resource_id) {
  return look<bool>(context, cluster_id, [&](Transaction& tx) -> Result<bool> {
    const auto root = tx.read(keys::reg(cluster_id, ""));
    return root && root->text("ClusterNameResource") == resource_id;
  });
}

Status check_new_name(Context context, const std::string& cluster_id, const std::string& name) {
  std::string why;
  if (const auto valid = check_name_to_assign(name, why); !valid)
    return cause::keep(valid.error(), in_quotes(name) + " cannot be a network name: " + why + ".");
  return run(context, {std::string(keys::kSeq), keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    if (tx.read(keys::name(name))) return Error::ClusterNameExists;
    if (tx.read(keys::host(name))) return Error::ObjectAlreadyExists;
    for (const AccessName& each : access_names(tx, cluster_id))
      if (name_key(each.name) == name_key(name) || name_key(each.netbios_name) == name_key(name))
        return Error::ObjectAlreadyExists;
    return {};
  });
}

}  // namespace clus::model
