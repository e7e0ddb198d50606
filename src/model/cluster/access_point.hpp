#pragma once
// Changes the administrative access point of an existing cluster: its name resource, IP addresses and computer account.
#include <string>
#include <vector>

#include "model/catalog/plan.hpp"
#include "model/ground/transaction.hpp"
#include "model/state/computers/directory.hpp"

namespace clus::model {

struct AccessPoint {
  std::string name;
  ManagementPoint kind = ManagementPoint::Cno;
  NameResource resource = NameResource::NetworkName;  // the type of name resource to create, if the cluster has none
  std::string domain{};                               // the DNS domain in the caller's cluster name; may be empty
};

// Records in a new cluster's row that core resources were omitted or, if simulated, failed to start (`statuses`), so
// that give_access_point() can repair them later.
void note_partial_success(const Plan& plan, const std::vector<Error>& statuses, Record& cluster);

// The group or resource that the caller must bring online after give_access_point() has changed the access point.
struct AccessPointStart {
  std::string group_id{};     // empty if nothing has to be started
  std::string resource_id{};  // empty to start the whole group
};

// Implements CreateClusterNameAccount: gives the cluster the administrative access point `wanted`, and renames the
// cluster. Creates the name resource (offline) and the IP address resources if they are missing. A new Network Name
// without addresses gets a DHCP address on each client network. A cluster without a domain takes the domain of the new
// name, or else of its computers.
//
// Errors:
// - ObjectAlreadyExists: the cluster has an account or this kind of access point, or a needed name is taken.
// - NetworkNotFound: there is no client network.
// - AccessDenied: the account cannot be created.
Result<AccessPointStart> give_access_point(Context context, const std::string& cluster_id, const AccessPoint& wanted);

// Searches for the computer account that give_access_point() would use.
Result<AccountSearch> search_account(Context context, const std::string& cluster_id, const AccessPoint& wanted);

// Makes the cluster name DNS-only, and deletes or disables its computer account. Fails with refusal::kNoAccessPoint if
// the cluster has no name resource, and with NoSuchDomain if it has no account.
Status remove_name_account(Context context, const std::string& cluster_id, bool deletes);

}  // namespace clus::model
