#pragma once
// The access point of a cluster that runs: its name resource with the addresses, and whether the name has an account.
#include <string>

#include "model/state/computers/directory.hpp"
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
// like a new one. NetworkNotFound: no network is for clients. AccessDenied: the account cannot be created.
Result<Plan> give_access_point(Context context, const std::string& cluster_id, const AccessPoint& wanted);

// Searches for the account that give_access_point() would use.
Result<AccountSearch> search_account(Context context, const std::string& cluster_id, const std::string& name);

// The name stays, and its account is deleted or disabled.
// refusal::kNoAccessPoint: there is no name. NoSuchDomain: it has no account.
Status remove_name_account(Context context, const std::string& cluster_id, bool deletes);

}  // namespace clus::model
