#pragma once
// Binds resource types to the resource DLLs of a supervisor (the process that manages resource hosts).
//
//                 a supervisor offers it            the supervisor ends, or is killed
//   simulated ------------------------> hosted ---------------------------------------> not hosted: starts fail
//       ^                                  ^----------- another one offers it ----------------'   |
//       '------------------------------ forget_dll(), or the type is deleted ---------------------'
//
// A bound type makes its cluster read-only for libraries without DLL support. In a real cluster, only forget_dll()
// unbinds.
#include <string>
#include <vector>

#include "model/ground/transaction.hpp"

namespace clus::model {

class Hosting;
struct GroupEvent;

struct DllType {
  std::string name;
  std::string dll_name{};  // the DllName property, for display only
};

// The resource types whose DLLs a supervisor process hosts, and its ID. On a real node the ID is empty, because the
// machine's lease shows liveness.
struct DllOffer {
  std::string supervisor{};
  std::vector<DllType> types{};
};

// Checks a type name for a resource DLL. Fails with InvalidName if it is malformed, or InvalidRequest if it is built
// in.
Status check_dll_type(const std::string& type);

// Announces the resource types whose DLLs a supervisor process hosts, so that simulated clusters bind each type to its
// DLL on registration. An empty list withdraws the announcement.
Status offer_dlls(Context context, const DllOffer& offer);

// Whether hand_to_dlls() registers the DLLs' resource types that the cluster lacks.
enum class MissingTypes { Stay, AreRegistered };
// Switches the resource types in `offer`, and their resources, to the DLLs of that supervisor process. Online resources
// start again under the DLL. Writes nothing if that is already done.
Status hand_to_dlls(Context context, const std::string& cluster_id, const DllOffer& offer, MissingTypes missing);

// Fails the active DLL resources after their supervisor process has exited; pending stops succeed. Does nothing if
// another supervisor has taken over.
Status supervisor_has_left(Context context, const std::string& cluster_id, const std::string& supervisor);

// Unbinds a type from its DLL, so that its resources are simulated again. Fails with ResourceTypeNotFound if no DLL
// runs the type, or InvalidState while a supervisor runs or a machine runs one of its resources.
Status forget_dll(Context context, const std::string& cluster_id, const std::string& type);

// These apply the exit of a DLL supervisor, or a type's switch to another executor, to the next batch of groups. They
// return whether all groups are done.

bool apply_loss_of_supervisor(Transaction& tx, Hosting& hosting, const std::string& cluster_id, GroupEvent& event);
bool apply_change_of_runner(Transaction& tx, Hosting& hosting, const std::string& cluster_id, GroupEvent& event);

// Lets CreateClusterResourceType succeed once for an existing type that was registered automatically for its DLL.
// Returns false for any other type.
bool claim_type(Transaction& tx, const std::string& cluster_id, const std::string& type);
void type_is_made(Transaction& tx, const std::string& cluster_id, const std::string& type);
void type_is_deleted(Transaction& tx, const std::string& cluster_id, const std::string& type);

// Returns the executor name to store in a new resource of this type, or an empty string if no DLL runs the type.
std::string runner_of_dll(const Record& cluster, const std::string& type);

}  // namespace clus::model
