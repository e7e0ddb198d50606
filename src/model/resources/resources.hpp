#pragma once
// Resources: made, brought online and offline, failed, restarted, handed to another group, deleted. As groups.hpp says.
#include <string>

#include "failover/commands.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

// Offline, the last one of its group. Returns its id. InvalidName; ObjectAlreadyExists: one is called so in any case;
// ResourceTypeNotFound; UseSharedVolumesApi: the group is that of a shared volume; SingletonResource, GroupSingletonResource: the
// type allows one in the cluster, or in a group, and there is one.
Result<std::string> create_resource(Context context, const std::string& cluster_id, const std::string& group_id,
                                    const std::string& name, const std::string& type, bool separate_monitor);

// InvalidState: it is not offline. CoreResource. UseSharedVolumesApi: it is a shared volume. DependentExists: another one needs
// it.
Status delete_resource(Context context, const std::string& cluster_id, const std::string& id);

// What is asked of a resource, and what is refused: see failover/commands.hpp. IoPending: it goes on after the call.
Status online_resource(Context context, const std::string& cluster_id, const std::string& id,
                       const failover::Wish& wish);
Status offline_resource(Context context, const std::string& cluster_id, const std::string& id,
                        const failover::Wish& wish);
Status fail_resource(Context context, const std::string& cluster_id, const std::string& id, Error status);
Status restart_resource(Context context, const std::string& cluster_id, const std::string& id);

// With all it needs and all that need it, on and on. HostNodeNotGroupOwner: the groups have different owners. GroupMoving;
// CoreResource; UseSharedVolumesApi: a shared volume would move, or the group is that of one; GroupSingletonResource as above;
// AlreadyExists: it is there already. With NewGroup::OfSharedVolume, the group must be that of one: InvalidRequest.
enum class NewGroup { Ordinary, OfSharedVolume };
Status change_resource_group(Context context, const std::string& cluster_id, const std::string& id, const std::string& group_id,
                             NewGroup kind = NewGroup::Ordinary);

}  // namespace clus::model
