#pragma once
// How a resource type comes to be run by a resource DLL, and how that ends.
//
//                 a supervisor names it             the supervisor ends, or is killed
//   simulated ------------------------> hosted ---------------------------------------> not hosted: starts fail
//       ^                                  ^----------- another one names it -----------------'   |
//       '------------------------------ forget_dll(), or the type is deleted ---------------------'
//
// While a cluster has such a type, released libraries can only read it. In a real cluster only forget_dll() ends it.
#include <string>
#include <vector>

#include "model/transaction.hpp"

namespace clus::model {

class Hosting;
struct GroupEvent;

struct DllType {
  std::string name;
  std::string dll_name{};  // for the property DllName, which is only shown
};

// What a supervisor hosts. That of a machine has no id: its shift says whether it lives.
struct DllOffer {
  std::string supervisor{};
  std::vector<DllType> types{};
};

// InvalidName: no type can be called so. InvalidRequest: the type is built in. Both have a cause.
Status check_dll_type(const std::string& type);

// From now on, a type of the offer that a program registers in any cluster is the supervisor's at once. An empty offer
// ends that.
Status offer_dlls(Context context, const DllOffer& offer);

// Gives the supervisor those of its types that the cluster has, with their resources. Those that were online without it
// start again. It writes nothing if that is done already.
enum class MissingTypes { Stay, AreRegistered };
Status hand_to_dlls(Context context, const std::string& cluster_id, const DllOffer& offer, MissingTypes missing);

// What ran in the hosts of this supervisor has failed. Nothing changes if the cluster has another one.
Status supervisor_has_left(Context context, const std::string& cluster_id, const std::string& supervisor);

// Lets the cluster simulate the type again. ResourceTypeNotFound: no DLL runs it. InvalidState: a supervisor runs, or a
// machine runs one of its resources.
Status forget_dll(Context context, const std::string& cluster_id, const std::string& type);

// ---- for Hosting: each applies its event to a portion of the groups, and returns whether it has come to the end ----

bool apply_loss_of_supervisor(Transaction& tx, Hosting& hosting, const std::string& cluster_id, GroupEvent& event);
bool apply_change_of_runner(Transaction& tx, Hosting& hosting, const std::string& cluster_id, GroupEvent& event);

// ---- for the transactions that make and delete types ----

// Returns whether the type is there only because a supervisor has registered it. From now on it is the caller's.
bool claim_type(Transaction& tx, const std::string& cluster_id, const std::string& type);
void type_is_made(Transaction& tx, const std::string& cluster_id, const std::string& type);
void type_is_deleted(Transaction& tx, const std::string& cluster_id, const std::string& type);

// Returns the runner for a new resource of the type; empty: no DLL runs it.
std::string runner_of_dll(const Record& cluster, const std::string& type);

}  // namespace clus::model
