#pragma once
// Simulates the Active Directory computer accounts that cluster names need. An account has these states:
//
//               create                          all its computers are wiped
//   missing  <---------->  a cluster's account  --------------------------->  enabled, blocks the name
//            destroy with        ^    |
//            deletion     create |    | destroy without deletion, or a rollback
//                                |    v
//                               disabled
//
// An account that a cluster uses has no row. It is derived from the cluster, so it follows a new name or domain even if
// an older library version makes the change. If the account was or will be a disabled one, the cluster's row holds its
// GUID. Disabled accounts have their own key prefix, because older versions treat all of accounts/ as enabled.
//
// Functions that write need a transaction that guards the global key keys::kSeq.
// Source: Microsoft, "Prestage cluster computer objects in Active Directory Domain Services".
#include <optional>
#include <string>
#include <vector>

#include "model/state/objects/plan.hpp"
#include "model/transaction.hpp"

namespace clus::model {

enum class AccountState { Missing, Disabled, Enabled };

inline bool has_account(ManagementPoint kind) {
  return kind == ManagementPoint::Cno || kind == ManagementPoint::CnoOnly;
}
inline bool gets_account(const Plan& plan) {
  return plan.name_resource != NameResource::None && has_account(plan.management_point);
}
ManagementPoint access_point_in(const Record& root);
// Returns the cluster's DNS domain, or an empty string if it has none.
std::string domain_of_cluster(Transaction& tx, const std::string& cluster_id);

// The computers, clusters and accounts that already use a NetBIOS name. Outside strict mode, there can be several.
struct NameHolders {
  std::string computer{};           // a node or test-defined computer with this NetBIOS name; empty if there is none
  bool is_domain_computer = false;  // `computer` matches the full name, and a test has put it in a domain
  struct Cluster {
    std::string id, name, domain;
  };
  std::vector<Cluster> clusters{};               // the clusters that use the computer account of this name
  AccountState account = AccountState::Missing;  // state of an account of this name that no cluster uses
};
NameHolders holders_of_name(Transaction& tx, const std::string& name);

// Checks the nodes of a new cluster, which are not stored yet, for one whose first 15 characters equal those of the
// cluster name `name`. Records such a node in `holders`, as a user of the same NetBIOS name.
void add_future_nodes(NameHolders& holders, const std::string& name, const std::vector<std::string>& nodes);

// Returns whether a node, or a computer that a test has defined, has this whole host name, not just its NetBIOS form.
bool is_name_of_computer(Transaction& tx, const std::string& name);

// A request by the API function `call` to give a cluster a name, and the computer account of that name.
struct NameClaim {
  const char* call;
  std::string name, domain;
  std::string cluster_id{};  // empty if the cluster is still being created
};

// Returns a strict mode violation if the requested name needs the account of a computer or of another cluster.
// search_account() finds the errors that apply in every mode.
std::optional<Violation> violation_of_claim(const NameHolders& holders, const NameClaim& claim);

// Returns the strict mode violation for creating an account in domain `wanted`, although the cluster is in domain
// `own`. An empty `own` means a workgroup.
Violation violation_of_domain(const char* call, const std::string& wanted, const std::string& own);

// Records a warning if one of the new nodes has the same NetBIOS name as an existing cluster.
void advise_of_node_names(Transaction& tx, const std::vector<std::string>& nodes, const char* call);

// The result of looking up the computer account for a new cluster name. Setup validates the account if it was found,
// and otherwise creates one.
struct AccountSearch {
  bool is_found = false;
  Error refusal = Error::None;  // the error with which validating or creating the account fails
  std::string why{};
  NameHolders holders{};
};
AccountSearch search_account(Transaction& tx, const std::string& name, const std::string& cluster_id = {});

// Assigns the disabled (prestaged) account of this name, if any, to a cluster. The caller must write `cluster` back.
void take_disabled_account(Transaction& tx, const std::string& name, Record& cluster);

// Assigns the disabled account of this name, if any, to an existing cluster that had no account. `name` may be a new
// name for the cluster, which has not taken effect yet.
void take_account_later(Transaction& tx, const std::string& cluster_id, const std::string& name);

// Assigns a disabled account, if any, to a cluster whose name resource is added from an imported cluster definition.
// Problems that would fail CreateCluster only cause a warning, because the definition does not say how the cluster got
// its account, or whether its access point is DNS-only.
void adopt_account(Transaction& tx, const std::string& cluster_id);

// Warns if the new name of a cluster already has a computer account, which the rename will replace.
void advise_of_replaced_account(Transaction& tx, const std::string& cluster_id, const std::string& name);
// Removes any leftover account with a cluster's new name, when the rename takes effect. A cluster without an account
// takes over a disabled one instead. Needs no global guard. The caller must write `cluster` back.
void replace_account(Transaction& tx, const std::string& cluster_id, const std::string& name, Record& cluster);

// Warns if a role's network name has come online without a prestaged computer account, although creating accounts is
// denied. Does not write to the store.
void advise_of_role_account(Transaction& tx, const std::string& cluster_id, const std::string& resource_id);

// Marks the cluster's account to be left disabled by give_back_account() or, with `deletes`, to be deleted. The caller
// must write `cluster` back.
void retire_account(Transaction& tx, const std::string& cluster_id, Record& cluster, bool deletes);

// Returns a cluster's prestaged or retired account to the directory, as a disabled account, and removes it from the row
// `cluster`. Call this when a cluster is erased, or gives up its account.
void give_back_account(Transaction& tx, Record& cluster);

// Leaves a cluster's account behind as enabled, for a cluster that vanishes without having been destroyed.
void abandon_account(Transaction& tx, const std::string& cluster_id);

// Returns the GUID of a cluster's computer account as 32 hexadecimal digits, or an empty string if it has no account.
std::string account_guid(Transaction& tx, const std::string& cluster_id);

struct ListedAccount {
  std::string name;
  bool is_enabled = true;
  std::string cluster{};        // name of the cluster that uses the account, if any
  bool was_of_cluster = false;  // a cluster left the account disabled, as opposed to it being prestaged
};
std::vector<ListedAccount> list_accounts(Transaction& tx);

// Creates, enables, disables or deletes a computer account, as a domain administrator would. If a cluster uses the
// account, disabling fails with InvalidState. Deleting it only warns, because existing tests may do so during cleanup.
Status set_account(Transaction& tx, const std::string& name, AccountState state);

bool may_create_accounts(Transaction& tx);
void set_may_create_accounts(Transaction& tx, bool may);

}  // namespace clus::model
