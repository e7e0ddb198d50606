#include "model/state/computers/directory.hpp"

#include <map>

#include "base/cause.hpp"
#include "model/keys.hpp"
#include "model/names.hpp"
#include "model/state/computers/computer.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/refusals.hpp"

namespace clus::model {
namespace {

constexpr char kDisabledAccountRows[] = "directory/disabled/", kCreationDeniedRow[] = "directory/denied";
constexpr char kAccountGuid[] = "AccountGuid";

// The directory knows an account by its NetBIOS name.
std::string account_key(std::string_view name, AccountState state) {
  return std::string(state == AccountState::Enabled ? kAccountRows : kDisabledAccountRows) + netbios_name(name);
}

std::string digits_of_guid(std::string guid) {
  std::erase(guid, '-');
  return guid;
}

void write_account(Transaction& tx, const std::string& name, AccountState state, const std::string& guid) {
  Record row{netbios_name(name), {}};
  row.set_text(kAccountGuid, guid);
  for (const AccountState each : {AccountState::Disabled, AccountState::Enabled}) {
    const std::string key = account_key(name, each);
    if (each == state)
      tx.write(key, row);
    else if (tx.exists(key))
      tx.erase(key);
  }
}

}  // namespace

ManagementPoint access_point_in(const Record& root) {
  if (root.text("ClusterNameResource").empty()) return ManagementPoint::None;
  return static_cast<ManagementPoint>(
      root.number("AdminAccessPoint", static_cast<std::uint32_t>(ManagementPoint::Cno)));
}

// Source of the last refusal: github.com/halvantic/hyperv-control-plane, docs/agent-least-privilege-ad.md.
AccountSearch search_account(Transaction& tx, const std::string& name) {
  const std::string account = netbios_name(name), command = "\"clusctl computer account " + name;
  if (tx.exists(account_key(name, AccountState::Enabled))) {
    return {true, refusal::kAccountExists,
            "An enabled computer account named " + account + " already exists. Choose another name, or run " + command +
                "\" with --disabled or --delete."};
  }
  if (!read_computer(tx, name).domain.value_or("").empty())
    return {true, refusal::kAccountExists, "The account " + account + " belongs to a computer. Choose another name."};
  if (tx.exists(account_key(name, AccountState::Disabled))) return {true};
  if (may_create_accounts(tx)) return {};
  return {
      false, Error::AccessDenied,
      "The caller may not create the computer account " + account + ". Prestage it with " + command + " --disabled\"."};
}

void take_disabled_account(Transaction& tx, const std::string& name, Record& cluster) {
  const std::string key = account_key(name, AccountState::Disabled);
  const auto row = tx.read(key);
  if (!row) return;
  cluster.set_text(kAccountGuid, row->text(kAccountGuid));
  tx.erase(key);
}

void adopt_account(Transaction& tx, const std::string& cluster_id) {
  Record cluster = tx.read(keys::cluster(cluster_id)).value_or(Record{});
  if (cluster.find(kAccountGuid) || cluster.number(value::kOfMachines) != 0) return;
  const std::string name = cluster.text(value::kName);
  const AccountSearch found = search_account(tx, name);
  if (found.refusal != Error::None) {
    tx.context().strict.advise("CreateCluster", "Cluster " + name + " needs an account.", found.why);
  } else if (found.is_found) {
    take_disabled_account(tx, name, cluster);
    tx.write(keys::cluster(cluster_id), cluster);
  }
}

void advise_of_replaced_account(Transaction& tx, const std::string& name) {
  if (tx.exists(account_key(name, AccountState::Enabled)) || tx.exists(account_key(name, AccountState::Disabled)))
    tx.context().strict.advise("SetClusterName", "A computer account named " + netbios_name(name) + " already exists.",
                               "Delete that account first, or choose another name.");
}

void replace_account(Transaction& tx, const std::string& cluster_id, const std::string& name, Record& cluster) {
  for (const AccountState each : {AccountState::Disabled, AccountState::Enabled}) {
    const std::string key = account_key(name, each);
    if (!tx.exists(key)) continue;
    tx.rely_on(key);
    if (!account_guid(tx, cluster_id).empty())
      tx.erase(key);
    else if (each == AccountState::Disabled)
      take_disabled_account(tx, name, cluster);
  }
}

void retire_account(Transaction& tx, const std::string& cluster_id, Record& cluster, bool deletes) {
  if (deletes)
    cluster.remove(kAccountGuid);
  else if (const std::string guid = account_guid(tx, cluster_id); !guid.empty())
    cluster.set_text(kAccountGuid, guid);
}

void give_back_account(Transaction& tx, Record& cluster) {
  const std::string name = cluster.text(value::kName), guid = cluster.text(kAccountGuid);
  cluster.remove(kAccountGuid);
  if (!guid.empty() && !tx.exists(account_key(name, AccountState::Enabled)))
    write_account(tx, name, AccountState::Disabled, guid);
}

void abandon_account(Transaction& tx, const std::string& cluster_id) {
  const std::string name = tx.read(keys::cluster(cluster_id)).value_or(Record{}).text(value::kName);
  if (const std::string guid = account_guid(tx, cluster_id); !guid.empty())
    write_account(tx, name, AccountState::Enabled, guid);
}

// An account that setup has created goes by the id of the name resource. Machines are in no simulated domain.
std::string account_guid(Transaction& tx, const std::string& cluster_id) {
  const Record cluster = tx.read(keys::cluster(cluster_id)).value_or(Record{});
  if (cluster.find(kAccountGuid) || cluster.number(value::kOfMachines) != 0) return cluster.text(kAccountGuid);
  const Record root = tx.read(keys::reg(cluster_id, "")).value_or(Record{});
  if (!has_account(access_point_in(root)) || root.text(kDnsDomain).empty()) return {};
  return digits_of_guid(root.text("ClusterNameResource"));
}

std::vector<ListedAccount> list_accounts(Transaction& tx) {
  std::map<std::string, ListedAccount> by_name;
  for (const auto& [key, row] : tx.list(kDisabledAccountRows)) by_name[row.name] = {row.name, false};
  for (const auto& [key, row] : tx.list(std::string(kAccountRows))) by_name[row.name] = {row.name};
  for (const auto& [key, row] : tx.list(std::string(keys::kClusters))) {
    const std::string cluster = row.text(value::kName), name = netbios_name(cluster);
    if (!account_guid(tx, key.substr(keys::kClusters.size())).empty()) by_name[name] = {name, true, cluster};
  }
  std::vector<ListedAccount> all;
  for (auto& [name, account] : by_name) all.push_back(std::move(account));
  return all;
}

Status set_account(Transaction& tx, const std::string& name, AccountState state) {
  for (const ListedAccount& each : list_accounts(tx)) {
    if (each.cluster.empty() || each.name != netbios_name(name)) continue;
    const std::string used = "Cluster " + each.cluster + " uses this account.", remedy = "Destroy the cluster first.";
    if (state == AccountState::Disabled) return cause::keep(Error::InvalidState, used + " " + remedy);
    if (state == AccountState::Missing)
      tx.context().strict.advise("a cluster name whose account is deleted", used + " It was not deleted.", remedy);
  }
  std::string guid;
  for (const AccountState each : {AccountState::Disabled, AccountState::Enabled})
    if (const auto row = tx.read(account_key(name, each))) guid = row->text(kAccountGuid);
  write_account(tx, name, state,
                guid.empty() ? digits_of_guid(make_guid(tx.context().clock, tx.context().random)) : guid);
  return {};
}

bool may_create_accounts(Transaction& tx) { return !tx.exists(kCreationDeniedRow); }

void set_may_create_accounts(Transaction& tx, bool may) {
  if (may)
    tx.erase(kCreationDeniedRow);
  else
    tx.write(kCreationDeniedRow, Record{});
}

}  // namespace clus::model
