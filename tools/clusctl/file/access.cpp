#include "access.hpp"

#include <algorithm>

#include "base/accounts.hpp"
#include "base/text.hpp"

namespace clusctl::file {
namespace {

std::string as_spelled_in(const Object& present, const std::string& account) {
  for (const AccessLevel& level : kAccessLevels)
    for (const std::string& known : present.*level.accounts)
      if (clus::same_folded(known, account)) return known;
  return account;
}

bool has_by_default(const AccessLevel& level, const std::string& account) {
  const auto is_it = [&](const clus::DefaultAccess& each) {
    return clus::well_known_name(each.sid) == account &&
           level.accounts == (each.may_change ? &Object::full_access : &Object::read_access);
  };
  return std::any_of(std::begin(clus::kDefaultAccess), std::end(clus::kDefaultAccess), is_it);
}

}  // namespace

std::string usual_account(const Object& cluster, const std::string& written, const Place& place) {
  if (written.starts_with("S-1-")) return clus::well_known_name(written);
  if (const auto name = clus::account_name(written, cluster.domain)) return *name;
  refuse(place, '"' + clus::config::shortened(written) + "\" is not a well-known account, a SID or an account of " +
                    (cluster.domain.empty() ? "a domain; the cluster has none" : "the domain " + cluster.domain));
}

bool is_listed(const Object& cluster, const std::string& account) {
  return std::ranges::any_of(kAccessLevels,
                             [&](const AccessLevel& level) { return has_name(cluster.*level.accounts, account); });
}

void sort_accounts(Object& cluster) {
  for (const AccessLevel& level : kAccessLevels) {
    Names& accounts = cluster.*level.accounts;
    std::sort(accounts.begin(), accounts.end());
  }
}

void merge_access(Object& wanted, const Object& present) {
  if (wanted.domain.empty()) wanted.domain = present.domain;
  Names listed;
  for (const AccessLevel& level : kAccessLevels) {
    if (!wanted.places.contains(level.key)) continue;
    const Place& place = wanted.place_of(level.key);
    for (std::string& account : wanted.*level.accounts) {
      account = as_spelled_in(present, usual_account(wanted, account, place));
      if (has_name(listed, account)) refuse(place, '"' + account + "\" is listed twice");
      listed.push_back(account);
    }
    std::erase_if(wanted.*level.accounts, [&](const std::string& account) { return has_by_default(level, account); });
  }
  for (const AccessLevel& level : kAccessLevels) {
    if (wanted.places.contains(level.key)) continue;  // keep only the lists that the file omits
    for (const std::string& account : present.*level.accounts)
      if (!has_name(listed, account)) (wanted.*level.accounts).push_back(account);
  }
  sort_accounts(wanted);
}

}  // namespace clusctl::file
