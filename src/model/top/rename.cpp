#include "model/top/rename.hpp"

#include "base/text.hpp"
#include "model/ground/keys.hpp"
#include "model/state/addresses/address_resources.hpp"
#include "model/state/objects/object_names.hpp"
#include "model/state/refusals.hpp"
#include "model/state/standing.hpp"

namespace clus::model {
namespace {

// A callback that updates other objects that refer to the renamed object by its old name.
using Follow = void (*)(Transaction& tx, const std::string& cluster_id, const std::string& old_name,
                        const std::string& new_name);

Status rename(Context context, const std::string& cluster_id, ObjectKind kind, const std::string& id,
              const std::string& name, Error missing, Follow follow = nullptr) {
  return run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    if (const auto cluster = complete_cluster(tx, cluster_id); !cluster) return cluster.error();
    const std::string key = keys::reg_object(cluster_id, kind, id);
    auto record = tx.read(key);
    if (!record) return missing;
    if (const Status free = may_be_called(tx, cluster_id, kind, name, id); !free)
      return free.error() == Error::ObjectAlreadyExists ? Status(Error::AlreadyExists) : free;
    if (follow) follow(tx, cluster_id, record->text("Name"), name);
    record->set_text("Name", name);
    tx.write(key, *record);
    return {};
  });
}

}  // namespace

Status rename_group(Context context, const std::string& cluster_id, const std::string& id, const std::string& name) {
  return rename(context, cluster_id, ObjectKind::Group, id, name, refusal::kGroupGone);
}

Status rename_resource(Context context, const std::string& cluster_id, const std::string& id, const std::string& name) {
  return rename(context, cluster_id, ObjectKind::Resource, id, name, refusal::kResourceGone);
}

Status rename_network(Context context, const std::string& cluster_id, const std::string& id, const std::string& name) {
  return rename(context, cluster_id, ObjectKind::Network, id, std::string(trimmed(name, " ")), refusal::kNetworkGone,
                follow_network_name);
}

}  // namespace clus::model
