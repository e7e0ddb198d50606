// Accounts: who may do what with a cluster.
#include "api/control/answers.hpp"
#include "api/edge/guard.hpp"
#include "api/edge/objects.hpp"
#include "api/edge/text_io.hpp"
#include "api/security/rights.hpp"

using namespace clus;
using namespace clus::api;

namespace {

bool is_access(DWORD access) {
  return access == CLUSAPI_NO_ACCESS || (access != 0 && (access & ~DWORD{CLUSAPI_ALL_ACCESS}) == 0);
}

// By a SID or a name.
Status change_access(const ClusterObject& cluster, const std::string& account, DWORD access, DWORD type) {
  const bool deletes = type == CLUSTER_DELETE_ACCESS_CONTROL_ENTRY;
  if (type > CLUSTER_DELETE_ACCESS_CONTROL_ENTRY || (!deletes && !is_access(access))) return Error::InvalidParameter;
  const auto kind = type == CLUSTER_SET_ACCESS_TYPE_DENIED ? Entry::Denied : Entry::Allowed;
  return model::change_security(cluster.model(), cluster.id(), [&](model::Security& security) {
    return deletes ? remove_account_entries(security, account) : set_account_entry(security, account, kind, access);
  });
}

Status set_access(HCLUSTER hCluster, LPCWSTR account, DWORD access, DWORD type) {
  const auto name = read_text(account, kNameLimit);
  if (!name) return Error::InvalidParameter;
  const auto cluster = standing(changeable_cluster(hCluster));
  return cluster ? change_access(**cluster, *name, access, type) : cluster.error();
}

}  // namespace

// The same by a control code.
Bytes clus::api::set_account_access(const Request& request) {
  const auto list = request.list();
  if (!list) return list.error();
  for (const char* each : {"AccountSID", "AccountAccessMask", "AccountAccessType"})
    if (!list->find(each)) return Error::InvalidParameter;
  return done(change_access(request.target.cluster, list->text("AccountSID"), list->number("AccountAccessMask"),
                            list->number("AccountAccessType", ~DWORD{0})));
}

DWORD WINAPI ClusterSetAccountAccess(HCLUSTER hCluster, LPCWSTR szAccountSID, DWORD dwAccess, DWORD dwControlType) {
  return guard([&] { return set_access(hCluster, szAccountSID, dwAccess, dwControlType); });
}
