#pragma once
// The computer accounts of the simulated domain, as far as the names of clusters use them.
//
//               create                          all its computers forget it
//   missing  <---------->  a cluster's account  --------------------------->  enabled, and in the way
//            destroy with        ^    |
//            deletion     create |    | destroy without deletion, or a rollback
//                                |    v
//                               disabled
//
// An account in use has no row. Its cluster stands for it, so it follows a new name or domain, also in released
// libraries. A cluster that has taken a disabled account, or is to leave one, has its GUID in its own row.
// Disabled accounts have their own prefix, because released libraries take every row of accounts/ for an enabled one.
//
// All that write need the scope keys::kSeq.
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
std::string domain_of_cluster(Transaction& tx, const std::string& cluster_id);  // empty: it has none

// Everyone who has a name, or the account that it needs. There can be several, because the default mode permits that.
struct NameHolders {
  std::string computer{};           // a node or a described computer with the same NetBIOS name; empty: none
  bool is_domain_computer = false;  // it has the very same name, and is described with a domain
  struct Cluster {
    std::string id, name, domain;
  };
  std::vector<Cluster> clusters{};               // that use the account
  AccountState account = AccountState::Missing;  // one that no cluster uses
};
NameHolders holders_of_name(Transaction& tx, const std::string& name);

// Adds the nodes of a new cluster, which the store does not have yet, to the holders of that cluster's name.
void add_future_nodes(NameHolders& holders, const std::string& name, const std::vector<std::string>& nodes);

// Returns whether a node or a described computer has the whole name.
bool is_name_of_computer(Transaction& tx, const std::string& name);

// Who wants a name.
struct NameClaim {
  const char* call;
  std::string name, domain;
  std::string cluster_id{};  // empty: it is being created
};

// Returns what strict mode refuses in addition to search_account(): the account is that of a node or of another cluster.
std::optional<Violation> violation_of_claim(const NameHolders& holders, const NameClaim& claim);

// Returns the violation of an account that is to be in another domain than its cluster. An empty `own` is a workgroup.
Violation violation_of_domain(const char* call, const std::string& wanted, const std::string& own);

// Advises of new nodes that have the NetBIOS name of a cluster.
void advise_of_node_names(Transaction& tx, const std::vector<std::string>& nodes, const char* call);

// What setup finds for a new name. It validates an account that it has found, and otherwise creates one.
struct AccountSearch {
  bool is_found = false;
  Error refusal = Error::None;  // of that step
  std::string why{};
  NameHolders holders{};
};
AccountSearch search_account(Transaction& tx, const std::string& name, const std::string& cluster_id = {});

// Gives the disabled account of this name, if there is one, to a cluster. The caller writes the cluster's row.
void take_disabled_account(Transaction& tx, const std::string& name, Record& cluster);

// Does the same for a cluster that gets its account after its creation, and possibly a new name with it.
void take_account_later(Transaction& tx, const std::string& cluster_id, const std::string& name);

// For a cluster that gets its name without setup: takes a disabled account, and only advises of what setup refuses.
// A cluster file does not tell how its cluster came by an account, or whether its access point is DNS-only.
void adopt_account(Transaction& tx, const std::string& cluster_id);

// A cluster's account replaces the one that has its new name. The first function advises of that when the name is
// stored. The second does it when the name takes effect, and needs no keys::kSeq. Its caller writes the cluster's row.
void advise_of_replaced_account(Transaction& tx, const std::string& cluster_id, const std::string& name);
void replace_account(Transaction& tx, const std::string& cluster_id, const std::string& name, Record& cluster);

// For the name of a role that has come online: advises of a missing right to create its account. It stores nothing.
void advise_of_role_account(Transaction& tx, const std::string& cluster_id, const std::string& resource_id);

// Decides whether give_back_account() leaves the account disabled. The caller writes the cluster's row.
void retire_account(Transaction& tx, const std::string& cluster_id, Record& cluster, bool deletes);

// For a cluster that is erased, or gives up its account: disables the account that it has taken or retired.
void give_back_account(Transaction& tx, Record& cluster);

// Leaves the account of a cluster enabled, because nobody has destroyed that cluster.
void abandon_account(Transaction& tx, const std::string& cluster_id);

// Returns the 32 hexadecimal digits of a cluster's account. Empty: it has none.
std::string account_guid(Transaction& tx, const std::string& cluster_id);

struct ListedAccount {
  std::string name;
  bool is_enabled = true;
  std::string cluster{};        // that uses it
  bool was_of_cluster = false;  // it is disabled, and not merely prestaged
};
std::vector<ListedAccount> list_accounts(Transaction& tx);

// What the domain's administrator does. InvalidState: the account of a cluster is to be disabled.
// Deleting that account has no effect but an advisory, because released tests may do so as they clean up.
Status set_account(Transaction& tx, const std::string& name, AccountState state);

bool may_create_accounts(Transaction& tx);
void set_may_create_accounts(Transaction& tx, bool may);

}  // namespace clus::model
