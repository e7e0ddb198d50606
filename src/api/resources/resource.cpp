// Resources: made and deleted, opened, brought online and offline, failed, restarted, handed to another group.
#include "api/control/dlls.hpp"
#include "api/edge/created.hpp"
#include "api/groups/move_options.hpp"
#include "api/edge/open_object.hpp"
#include "model/top/rename.hpp"
#include "model/resources/dependencies.hpp"
#include "model/resources/resources.hpp"
#include "model/state/objects/object_names.hpp"
#include "model/state/objects/status.hpp"

using namespace clus;
using namespace clus::api;

namespace {

constexpr Lookup kResources{model::ObjectKind::Resource, Error::ResourceNotFound};

static_assert(static_cast<int>(ResourceState::Online) == ClusterResourceOnline);
static_assert(static_cast<int>(ResourceState::Offline) == ClusterResourceOffline);
static_assert(static_cast<int>(ResourceState::Failed) == ClusterResourceFailed);
static_assert(static_cast<int>(ResourceState::OnlinePending) == ClusterResourceOnlinePending);
static_assert(static_cast<int>(ResourceState::OfflinePending) == ClusterResourceOfflinePending);

// Both lengths are told also when only one of the buffers is too small.
Result<CLUSTER_RESOURCE_STATE> state_of(HRESOURCE hResource, LPWSTR node, LPDWORD node_count, LPWSTR group, LPDWORD group_count) {
  const auto resource = standing(object_of<ResourceObject>(hResource));
  if (!resource) return resource.error();
  const auto& cluster = *(*resource)->cluster;
  const auto read = node_count || group_count ? model::resource_status : model::bare_resource_status;
  const auto status = read(cluster.model(), cluster.id(), (*resource)->id);
  if (!status) return status.error();
  const Status node_copied = copy_out_optional(status->owner, node, node_count);
  const Status group_copied = copy_out_optional(status->group, group, group_count);
  if (!node_copied) return node_copied.error();
  if (!group_copied) return group_copied.error();
  return static_cast<CLUSTER_RESOURCE_STATE>(status->state);
}

Result<void*> create_resource(HGROUP hGroup, LPCWSTR name, LPCWSTR type, DWORD flags) {
  if ((flags & ~DWORD{CLUSTER_RESOURCE_VALID_FLAGS}) != 0) return Error::InvalidParameter;
  const auto text = read_text(name, kNameLimit);
  if (!text) return text.error();
  const auto type_text = read_text(type, kNameLimit);
  if (!type_text) return type_text.error();
  const auto group = changeable_object<GroupObject>(hGroup);
  if (!group) return group.error();
  const auto& cluster = (*group)->cluster;
  if (const auto view = cluster->look(); !view) return view.error();
  const auto id = model::create_resource(cluster->model(), cluster->id(), (*group)->id, *text, *type_text,
                                         (flags & CLUSTER_RESOURCE_SEPARATE_MONITOR) != 0);
  if (!id) return id.error();
  return open_created([&] { return open_handle<ResourceObject>(cluster, *id, *text, true); },
                      [&] { return model::delete_resource(cluster->model(), cluster->id(), *id); });
}

// A change of one resource, of what is due by now.
template <class Operation>
DWORD change(HRESOURCE hResource, Operation&& operation) {
  return guard([&]() -> Status {
    const auto resource = standing(changeable_object<ResourceObject>(hResource));
    if (!resource) return resource.error();
    const auto& cluster = *(*resource)->cluster;
    return operation(cluster.model(), cluster.id(), (*resource)->id);
  });
}

DWORD erase(HRESOURCE hResource) {
  return guard([&]() -> Status {
    const auto resource = standing(changeable_object<ResourceObject>(hResource));
    if (!resource) return resource.error();
    const auto& cluster = *(*resource)->cluster;
    return delete_with_dlls(cluster, {}, [&](model::Context context) {
      return model::delete_resource(context, cluster.id(), (*resource)->id);
    });
  });
}

DWORD bring_online(HRESOURCE hResource, DWORD flags, const void* buffer, DWORD size) {
  constexpr DWORD kMask = CLUSAPI_RESOURCE_ONLINE_IGNORE_RESOURCE_STATUS |
                          CLUSAPI_RESOURCE_ONLINE_DO_NOT_UPDATE_PERSISTENT_STATE |
                          CLUSAPI_RESOURCE_ONLINE_NECESSARY_FOR_QUORUM | CLUSAPI_RESOURCE_ONLINE_BEST_POSSIBLE_NODE |
                          CLUSAPI_RESOURCE_ONLINE_IGNORE_AFFINITY_RULE;
  return change(hResource, [&](model::Context context, const std::string& cluster_id, const std::string& id) -> Status {
    if (const Status plain = check_options(flags, kMask, buffer, size); !plain) return plain;
    failover::Wish wish;
    wish.lasts = (flags & CLUSAPI_RESOURCE_ONLINE_DO_NOT_UPDATE_PERSISTENT_STATE) == 0;
    wish.ignores_locks = (flags & CLUSAPI_RESOURCE_ONLINE_IGNORE_RESOURCE_STATUS) != 0;
    wish.best_node = (flags & CLUSAPI_RESOURCE_ONLINE_BEST_POSSIBLE_NODE) != 0;
    wish.ignores_rules = (flags & CLUSAPI_RESOURCE_ONLINE_IGNORE_AFFINITY_RULE) != 0;
    return model::online_resource(context, cluster_id, id, wish);
  });
}

DWORD take_offline(HRESOURCE hResource, DWORD flags, const void* buffer, DWORD size) {
  constexpr DWORD kMask = CLUSAPI_RESOURCE_OFFLINE_IGNORE_RESOURCE_STATUS |
                          CLUSAPI_RESOURCE_OFFLINE_FORCE_WITH_TERMINATION |
                          CLUSAPI_RESOURCE_OFFLINE_DO_NOT_UPDATE_PERSISTENT_STATE |
                          CLUSAPI_RESOURCE_OFFLINE_REASON_BEING_DELETED |
                          CLUSAPI_RESOURCE_OFFLINE_REASON_BEING_RESTARTED | CLUSAPI_RESOURCE_OFFLINE_REASON_PREEMPTED |
                          CLUSAPI_RESOURCE_OFFLINE_REASON_SHUTTING_DOWN;
  return change(hResource, [&](model::Context context, const std::string& cluster_id, const std::string& id) -> Status {
    if (const Status plain = check_options(flags, kMask, buffer, size); !plain) return plain;
    failover::Wish wish;
    wish.lasts = (flags & CLUSAPI_RESOURCE_OFFLINE_DO_NOT_UPDATE_PERSISTENT_STATE) == 0;
    wish.ignores_locks = (flags & CLUSAPI_RESOURCE_OFFLINE_IGNORE_RESOURCE_STATUS) != 0;
    wish.terminates = (flags & CLUSAPI_RESOURCE_OFFLINE_FORCE_WITH_TERMINATION) != 0;
    return model::offline_resource(context, cluster_id, id, wish);
  });
}

DWORD fail(HRESOURCE hResource) {
  return change(hResource, [](model::Context context, const std::string& cluster_id, const std::string& id) {
    return model::fail_resource(context, cluster_id, id, Error::ResourceFailed);
  });
}

// The flags of the exports are reserved, and a cluster ignores them (MS-CMRP 3.1.4.2.142).
DWORD restart(HRESOURCE hResource) {
  return change(hResource, model::restart_resource);
}

DWORD change_group(HRESOURCE hResource, HGROUP hGroup, ULONGLONG flags) {
  return guard([&]() -> Status {
    if ((flags & ~ULONGLONG{CLUSAPI_VALID_CHANGE_RESOURCE_GROUP_FLAGS}) != 0) return Error::InvalidParameter;
    const auto resource = changeable_object<ResourceObject>(hResource);
    if (!resource) return resource.error();
    const auto group = changeable_object<GroupObject>(hGroup);
    if (!group) return group.error();
    const auto& cluster = *(*resource)->cluster;
    if ((*group)->cluster->id() != cluster.id()) return Error::InvalidParameter;
    if (const auto view = cluster.look(); !view) return view.error();
    const bool to_volume = (flags & CLUSAPI_CHANGE_RESOURCE_GROUP_FORCE_MOVE_TO_CSV) != 0;
    return model::change_resource_group(cluster.model(), cluster.id(), (*resource)->id, (*group)->id,
                                        to_volume ? model::NewGroup::OfSharedVolume : model::NewGroup::Ordinary);
  });
}

}  // namespace

HRESOURCE WINAPI CreateClusterResource(HGROUP hGroup, LPCWSTR lpszResourceName, LPCWSTR lpszResourceType, DWORD dwFlags) {
  return guard_handle<HRESOURCE>([&] { return create_resource(hGroup, lpszResourceName, lpszResourceType, dwFlags); });
}

HRESOURCE WINAPI CreateClusterResourceEx(HGROUP hGroup, LPCWSTR lpszResourceName, LPCWSTR lpszResourceType, DWORD dwFlags,
                                         LPCWSTR lpszReason) {
  log_reason("CreateClusterResourceEx", hGroup, lpszReason);
  return CreateClusterResource(hGroup, lpszResourceName, lpszResourceType, dwFlags);
}

HRESOURCE WINAPI OpenClusterResource(HCLUSTER hCluster, LPCWSTR lpszResourceName) {
  return open_plain<ResourceObject, HRESOURCE>(hCluster, lpszResourceName, kResources);
}

HRESOURCE WINAPI OpenClusterResourceEx(HCLUSTER hCluster, LPCWSTR lpszResourceName, DWORD dwDesiredAccess, DWORD* lpdwGrantedAccess) {
  return open_ex<ResourceObject, HRESOURCE>(hCluster, lpszResourceName, dwDesiredAccess, lpdwGrantedAccess, kResources);
}

BOOL WINAPI CloseClusterResource(HRESOURCE hResource) { return close_object<ResourceObject>(hResource); }

HCLUSTER WINAPI GetClusterFromResource(HRESOURCE hResource) { return cluster_from<ResourceObject>(hResource); }

CLUSTER_RESOURCE_STATE WINAPI GetClusterResourceState(HRESOURCE hResource, LPWSTR lpszNodeName, LPDWORD lpcchNodeName,
                                                      LPWSTR lpszGroupName, LPDWORD lpcchGroupName) {
  return guard_state(ClusterResourceStateUnknown,
                     [&] { return state_of(hResource, lpszNodeName, lpcchNodeName, lpszGroupName, lpcchGroupName); });
}

DWORD WINAPI SetClusterResourceName(HRESOURCE hResource, LPCWSTR lpszResourceName) {
  return rename_object<ResourceObject>(hResource, lpszResourceName, model::rename_resource);
}

DWORD WINAPI SetClusterResourceNameEx(HRESOURCE hResource, LPCWSTR lpszResourceName, LPCWSTR lpszReason) {
  log_reason("SetClusterResourceNameEx", hResource, lpszReason);
  return rename_object<ResourceObject>(hResource, lpszResourceName, model::rename_resource);
}

DWORD WINAPI DeleteClusterResource(HRESOURCE hResource) { return erase(hResource); }

DWORD WINAPI DeleteClusterResourceEx(HRESOURCE hResource, LPCWSTR lpszReason) {
  log_reason("DeleteClusterResourceEx", hResource, lpszReason);
  return erase(hResource);
}

DWORD WINAPI OnlineClusterResource(HRESOURCE hResource) { return bring_online(hResource, 0, nullptr, 0); }

DWORD WINAPI OnlineClusterResourceEx(HRESOURCE hResource, DWORD dwOnlineFlags, PBYTE lpInBuffer, DWORD cbInBufferSize) {
  return bring_online(hResource, dwOnlineFlags, lpInBuffer, cbInBufferSize);
}

DWORD WINAPI OnlineClusterResourceEx2(HRESOURCE hResource, DWORD dwOnlineFlags, PBYTE lpInBuffer, DWORD cbInBufferSize,
                                      LPCWSTR lpszReason) {
  log_reason("OnlineClusterResourceEx2", hResource, lpszReason);
  return bring_online(hResource, dwOnlineFlags, lpInBuffer, cbInBufferSize);
}

DWORD WINAPI OfflineClusterResource(HRESOURCE hResource) { return take_offline(hResource, 0, nullptr, 0); }

DWORD WINAPI OfflineClusterResourceEx(HRESOURCE hResource, DWORD dwOfflineFlags, PBYTE lpInBuffer, DWORD cbInBufferSize) {
  return take_offline(hResource, dwOfflineFlags, lpInBuffer, cbInBufferSize);
}

DWORD WINAPI OfflineClusterResourceEx2(HRESOURCE hResource, DWORD dwOfflineFlags, PBYTE lpInBuffer, DWORD cbInBufferSize,
                                       LPCWSTR lpszReason) {
  log_reason("OfflineClusterResourceEx2", hResource, lpszReason);
  return take_offline(hResource, dwOfflineFlags, lpInBuffer, cbInBufferSize);
}

DWORD WINAPI FailClusterResource(HRESOURCE hResource) { return fail(hResource); }

DWORD WINAPI FailClusterResourceEx(HRESOURCE hResource, LPCWSTR lpszReason) {
  log_reason("FailClusterResourceEx", hResource, lpszReason);
  return fail(hResource);
}

DWORD WINAPI RestartClusterResource(HRESOURCE hResource, DWORD /*dwFlags*/) { return restart(hResource); }

DWORD WINAPI RestartClusterResourceEx(HRESOURCE hResource, DWORD /*dwFlags*/, LPCWSTR lpszReason) {
  log_reason("RestartClusterResourceEx", hResource, lpszReason);
  return restart(hResource);
}

DWORD WINAPI ChangeClusterResourceGroup(HRESOURCE hResource, HGROUP hGroup) { return change_group(hResource, hGroup, 0); }

DWORD WINAPI ChangeClusterResourceGroupEx(HRESOURCE hResource, HGROUP hGroup, ULONGLONG Flags) {
  return change_group(hResource, hGroup, Flags);
}

DWORD WINAPI ChangeClusterResourceGroupEx2(HRESOURCE hResource, HGROUP hGroup, ULONGLONG Flags, LPCWSTR lpszReason) {
  log_reason("ChangeClusterResourceGroupEx2", hResource, lpszReason);
  return change_group(hResource, hGroup, Flags);
}

BOOL WINAPI GetClusterResourceNetworkName(HRESOURCE hResource, LPWSTR lpBuffer, LPDWORD nSize) {
  return guard_state<BOOL>(FALSE, [&]() -> Result<BOOL> {
    if (!nSize) return Error::InvalidParameter;
    const auto resource = standing(object_of<ResourceObject>(hResource));
    if (!resource) return resource.error();
    const auto& cluster = *(*resource)->cluster;
    const auto name = model::network_name(cluster.model(), cluster.id(), (*resource)->id);
    if (!name) return name.error();
    if (const Status copied = copy_out(*name, lpBuffer, nSize); !copied) return copied.error();
    return TRUE;
  });
}
