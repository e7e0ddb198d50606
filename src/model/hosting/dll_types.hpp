#pragma once
// Binds resource types to the resource DLLs of a supervisor (the process that manages resource hosts).
//
//                 a supervisor offers it            the supervisor ends, or is killed
//   simulated ------------------------> hosted ---------------------------------------> not hosted: starts fail
//       ^                                  ^----------- another one offers it ----------------'   |
//       '------------------------------ forget_dll(), or the type is deleted ---------------------'
//
// Older library versions can only read a cluster with a bound type. In a real cluster, only forget_dll() unbinds.
#include <string>
#include <vector>

#include "model/transaction.hpp"

namespace clus::model {

class Hosting;
struct GroupEvent;

struct DllType {
  std::string name;
  std::string dll_name{};  // the DllName property, for display only
};

// The resource types that a supervisor hosts, and its ID. A machine's supervisor has no ID: its lease shows that it is
// alive.
struct DllOffer {
  std::string supervisor{};
  std::vector<DllType> types{};
};

// Checks a type name for a resource DLL. Fails with InvalidName if it is malformed, or InvalidRequest if it is built
// in.
Status check_dll_type(const std::string& type);

// Publishes the supervisor's types, so that each is bound to its DLL as soon as a program registers it in a simulated
// cluster. An empty offer withdraws them.
Status offer_dlls(Context context, const DllOffer& offer);

// Whether hand_to_dlls() registers the offered resource types that the cluster lacks.
enum class MissingTypes { Stay, AreRegistered };
// Binds the cluster's offered types, and their resources, to the supervisor. Resources that were online start again
// under the DLL. Writes nothing if the types are already bound.
Status hand_to_dlls(Context context, const std::string& cluster_id, const DllOffer& offer, MissingTypes missing);

// Handles the exit of a supervisor: fails the resources that its hosts ran. Does nothing if the cluster has another
// one.
Status supervisor_has_left(Context context, const std::string& cluster_id, const std::string& supervisor);

// Unbinds a type from its DLL, so that its resources are simulated again. Fails with ResourceTypeNotFound if no DLL
// runs the type, or InvalidState while a supervisor runs or a machine runs one of its resources.
Status forget_dll(Context context, const std::string& cluster_id, const std::string& type);

// ---- for Hosting: each applies its event to a batch of groups, and returns whether all groups are done ----

bool apply_loss_of_supervisor(Transaction& tx, Hosting& hosting, const std::string& cluster_id, GroupEvent& event);
bool apply_change_of_runner(Transaction& tx, Hosting& hosting, const std::string& cluster_id, GroupEvent& event);

// ---- for the transactions that make and delete types ----

// Lets a program take over a type that only a supervisor has registered. Returns false for any other type.
bool claim_type(Transaction& tx, const std::string& cluster_id, const std::string& type);
void type_is_made(Transaction& tx, const std::string& cluster_id, const std::string& type);
void type_is_deleted(Transaction& tx, const std::string& cluster_id, const std::string& type);

// Returns the name of the runner for a new resource of this type, or an empty string if no DLL runs the type.
std::string runner_of_dll(const Record& cluster, const std::string& type);

}  // namespace clus::model
