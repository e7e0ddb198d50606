#pragma once
// Groups: made, brought online and offline, moved, deleted. Each call is one transaction; what it begins and does not end goes
// on as time passes (hosting/hosting.hpp), and the call then returns IoPending. Here and in resources.hpp GroupNotFound and
// ResourceNotFound say that there is no such object, InvalidState that the cluster is being created,
// RpcServerUnavailable that it is no more.
#include <string>

#include "failover/commands.hpp"
#include "model/groups/departure.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

class Hosting;

// Offline and empty, on the node `owner`, or on another if that has been evicted. Returns its id. InvalidName;
// ObjectAlreadyExists: one is called so in any case.
Result<std::string> create_group(Context context, const std::string& cluster_id, const std::string& name,
                                 std::uint32_t type, failover::NodeNumber owner);

// CoreResource: the cluster cannot be without it, here and below. UseSharedVolumesApi: it is of a shared volume. DirNotEmpty: it
// has resources.
Status delete_group(Context context, const std::string& cluster_id, const std::string& id);
// With its resources, online or not.
Status destroy_group(Context context, const std::string& cluster_id, const std::string& id);

using failover::Destination;

// What is asked of a group, and what is refused: see failover/commands.hpp. IoPending: it goes on after the call. Of a move only
// the owner counts, not what becomes of the resources there.
Status online_group(Context context, const std::string& cluster_id, const std::string& id, const Destination& to);
Status offline_group(Context context, const std::string& cluster_id, const std::string& id, bool ignores_locks = false);
Status move_group(Context context, const std::string& cluster_id, const std::string& id, const Destination& to,
                  Departure* departure = nullptr);
Status cancel_group_operation(Context context, const std::string& cluster_id, const std::string& id);

// What has come of it by now. An outcome that is an error is kept with its cause, as by the functions above.
struct Progress {
  Error outcome = Error::None;      // as online_group() would say; IoPending: something is not online yet
  bool under_way = false;           // and is being brought there
  bool due = false;                 // or will be looked at again by itself, and may still get there
};
Result<Progress> group_progress(Context context, const std::string& cluster_id, const std::string& id);

// The records of a group that is empty, within a transaction: made, and gone with all that names it.
void write_new_group(Transaction& tx, const std::string& cluster_id, const std::string& id, const std::string& name,
                     std::uint32_t type, failover::NodeNumber owner);
void erase_group(Transaction& tx, Hosting& hosting, const std::string& cluster_id, const std::string& id);

// As online_group(). A group that has to wait also starts its offline providers.
Status online_with_providers(Context context, const std::string& cluster_id, const std::string& id, const Destination& to);

// Returns the name of a group that the cluster does not keep for itself; empty: there is none.
std::string first_role(Transaction& tx, const std::string& cluster_id);

}  // namespace clus::model
