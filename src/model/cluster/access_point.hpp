#pragma once
// The access point of a cluster that runs: its name resource with the addresses, and whether the name has an account.
#include <string>

#include "model/state/objects/plan.hpp"
#include "model/transaction.hpp"

namespace clus::model {

struct AccessPoint {
  std::string name;
  ManagementPoint kind = ManagementPoint::Cno;
  NameResource resource = NameResource::NetworkName;  // for a cluster that has none yet
};

// Gives the cluster this access point, and renames it as rename_cluster() does. A cluster without a name resource gets
// one, which is offline. A single name gets a leased address on each network for clients. Returns the resources that
// were made; none if the cluster had its name resource.
// ObjectAlreadyExists: the name has an account already, or is to get none and exists; or another resource is called
// like a new one. NetworkNotFound: no network is for clients.
Result<Plan> give_access_point(Context context, const std::string& cluster_id, const AccessPoint& wanted);

// Returns whether the cluster is in a domain, and its name has a computer account there.
bool has_name_account(Transaction& tx, const std::string& cluster_id);

// The name stays, without an account. refusal::kNoAccessPoint: there is no name. NoSuchDomain: it has no account.
Status remove_name_account(Context context, const std::string& cluster_id);

}  // namespace clus::model
