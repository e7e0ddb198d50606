#pragma once
// The access point of a cluster that runs: its name resource with the addresses, and whether the name has an account.
#include <string>
#include <vector>

#include "model/state/computers/directory.hpp"
#include "model/state/objects/plan.hpp"
#include "model/transaction.hpp"

namespace clus::model {

struct AccessPoint {
  std::string name;
  ManagementPoint kind = ManagementPoint::Cno;
  NameResource resource = NameResource::NetworkName;  // for a cluster that has none yet
  std::string domain{};                               // in the name as the caller has given it; empty: none
};

// Records in the row of a new cluster what give_access_point() can complete. `statuses`: of the core resources.
void note_partial_success(const Plan& plan, const std::vector<Error>& statuses, Record& cluster);

// What the caller of give_access_point() has to bring online.
struct AccessPointStart {
  std::string group_id{};     // empty: nothing
  std::string resource_id{};  // empty: the whole group
};

// Gives the cluster this access point, and renames it as rename_cluster() does. A cluster without a name resource gets
// one, which is offline. A single name gets the addresses of the creation, or else a leased one on each network for clients.
// An access point that the creation has left incomplete gets its missing addresses. A cluster without a domain takes that
// of the name, or else of its computers. NoSuchDomain: in strict mode, the account does not fit the nodes' domain.
// ObjectAlreadyExists: the name has an account already, or is to get none and exists; or another resource is called
// like a new one. NetworkNotFound: no network is for clients. AccessDenied: the account cannot be created.
Result<AccessPointStart> give_access_point(Context context, const std::string& cluster_id, const AccessPoint& wanted);

// Searches for the account that give_access_point() would use. NoSuchDomain as there.
Result<AccountSearch> search_account(Context context, const std::string& cluster_id, const AccessPoint& wanted);

// The name stays, and its account is deleted or disabled.
// refusal::kNoAccessPoint: there is no name. NoSuchDomain: it has no account.
Status remove_name_account(Context context, const std::string& cluster_id, bool deletes);

}  // namespace clus::model
