// Accounts: who may do what with a cluster, and the account of its name in a directory, of which there is none.
#include "api/security/access_list.hpp"
#include "api/control/answers.hpp"
#include "api/edge/guard.hpp"
#include "api/edge/objects.hpp"
#include "api/cluster/progress.hpp"
#include "api/security/security_descriptor.hpp"
#include "api/edge/text_io.hpp"
#include "base/cause.hpp"
#include "model/access.hpp"
#include "model/cluster/name_resource.hpp"
#include "model/names.hpp"
#include "model/state/refusals.hpp"

using namespace clus;
using namespace clus::api;

namespace {

constexpr char kNoDomain[] = "There is no domain: this library has no directory.";

bool is_access(DWORD access) {
  return access == CLUSAPI_NO_ACCESS || (access != 0 && (access & ~DWORD{CLUSAPI_ALL_ACCESS}) == 0);
}

// By a SID or a name.
Status change_access(const ClusterObject& cluster, const std::string& account, DWORD access, DWORD type) {
  const bool deletes = type == CLUSTER_DELETE_ACCESS_CONTROL_ENTRY;
  if (type > CLUSTER_DELETE_ACCESS_CONTROL_ENTRY || (!deletes && !is_access(access))) return Error::InvalidParameter;
  const auto sid = find_sid(account);
  if (!sid) return Error::NoneMapped;
  const auto kind = type == CLUSTER_SET_ACCESS_TYPE_DENIED ? Entry::Denied : Entry::Allowed;
  return model::change_security(cluster.engine->model(), cluster.id(), [&](const std::string& kept) {
    const std::string descriptor = kept.empty() ? descriptor_of_cluster() : kept;
    return deletes ? remove_entries(descriptor, *sid) : set_entry(descriptor, *sid, kind, access);
  });
}

Status set_access(HCLUSTER hCluster, LPCWSTR account, DWORD access, DWORD type) {
  const auto name = read_text(account, kNameLimit);
  if (!name) return Error::InvalidParameter;
  const auto cluster = standing(changeable_cluster(hCluster));
  return cluster ? change_access(**cluster, *name, access, type) : cluster.error();
}

// ---- the account of a name ------------------------------------------------------------------------------------------

// The name it asks for; what stands behind managementPointType is for a directory.
Result<std::string> read_account(const CREATE_CLUSTER_NAME_ACCOUNT* config) {
  if (!config || config->dwVersion < CLUSAPI_VERSION_WINDOWSBLUE || config->dwFlags != 0) return Error::InvalidParameter;
  if (static_cast<DWORD>(config->managementPointType) > CLUSTER_MGMT_POINT_TYPE_CNO_ONLY) return Error::InvalidParameter;
  const auto name = read_text(config->lpszClusterName, kNameLimit);
  if (!name) return name.error();
  std::string why;
  auto checked = model::check_name(*name, why);
  if (!checked) return cause::tell(checked.error(), "CREATE_CLUSTER_NAME_ACCOUNT.lpszClusterName: " + why);
  return checked;
}

// The one step that can be tried.
Error ask_directory(const std::string& name, const setup::Progress& progress) {
  const Error status = cause::tell(Error::NoSuchDomain, kNoDomain);
  if (!progress) return status;
  const auto phase = Phase::QueryClusterNameAccount;
  progress({phase, Mark::Start, Severity::Informational, 0, name, Error::None});
  progress({phase, Mark::End, Severity::Fatal, 0, name, status});
  return status;
}

Status create_account(HCLUSTER hCluster, const CREATE_CLUSTER_NAME_ACCOUNT* config, const setup::Progress& progress) {
  const auto name = read_account(config);
  if (!name) return name.error();
  const auto cluster = standing(changeable_cluster(hCluster));
  if (!cluster) return cluster.error();
  const auto resource = model::name_resource((*cluster)->engine->model(), (*cluster)->id());
  if (!resource) return resource.error();
  return *resource != model::NameResource::None ? Error::ObjectAlreadyExists : ask_directory(*name, progress);
}

// For what needs the directory to begin with.
DWORD refuse_without_domain(HCLUSTER hCluster) {
  return guard([&]() -> Status {
    const auto cluster = standing(changeable_cluster(hCluster));
    if (!cluster) return cluster.error();
    const auto resource = model::name_resource((*cluster)->engine->model(), (*cluster)->id());
    if (!resource) return resource.error();
    return *resource == model::NameResource::None ? model::refusal::kNoAccessPoint : cause::keep(Error::NoSuchDomain, kNoDomain);
  });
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

DWORD WINAPI CreateClusterNameAccount(HCLUSTER hCluster, PCREATE_CLUSTER_NAME_ACCOUNT pConfig,
                                      PCLUSTER_SETUP_PROGRESS_CALLBACK pfnProgressCallback, PVOID pvCallbackArg) {
  return guard([&] { return create_account(hCluster, pConfig, progress_to(pfnProgressCallback, pvCallbackArg)); });
}

DWORD WINAPI RemoveClusterNameAccount(HCLUSTER hCluster, BOOL) { return refuse_without_domain(hCluster); }

DWORD WINAPI RepairClusterNameAccount(HCLUSTER hCluster, PREPAIR_CLUSTER_NAME_ACCOUNT_CONFIG pConfig,
                                      PCLUSTER_SETUP_PROGRESS_CALLBACK, PVOID) {
  return pConfig ? refuse_without_domain(hCluster) : guard([] { return Error::InvalidParameter; });
}
