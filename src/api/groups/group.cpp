// Groups: made and deleted, opened, brought online and offline, moved.
#include "api/control/dlls.hpp"
#include "api/edge/created.hpp"
#include "api/edge/enumeration.hpp"
#include "api/groups/move_options.hpp"
#include "api/edge/open_object.hpp"
#include "model/groups/groups.hpp"
#include "model/top/rename.hpp"
#include "model/state/objects/object_names.hpp"
#include "model/state/refusals.hpp"
#include "model/state/objects/status.hpp"

using namespace clus;
using namespace clus::api;

namespace {

constexpr Lookup kGroups{model::ObjectKind::Group, Error::GroupNotFound};

static_assert(static_cast<int>(GroupState::Online) == ClusterGroupOnline);
static_assert(static_cast<int>(GroupState::Offline) == ClusterGroupOffline);
static_assert(static_cast<int>(GroupState::Failed) == ClusterGroupFailed);
static_assert(static_cast<int>(GroupState::PartialOnline) == ClusterGroupPartialOnline);
static_assert(static_cast<int>(GroupState::Pending) == ClusterGroupPending);

Result<CLUSTER_GROUP_STATE> state_of(HGROUP hGroup, LPWSTR node, LPDWORD count) {
  const auto group = standing(object_of<GroupObject>(hGroup));
  if (!group) return group.error();
  const auto& cluster = *(*group)->cluster;
  const auto status = cluster.views->status_of_group(cluster.model(), (*group)->id);
  if (!status) return status.error();
  if (const Status copied = copy_out_optional((*status)->owner, node, count); !copied) return copied.error();
  return static_cast<CLUSTER_GROUP_STATE>((*status)->state);
}

constexpr std::uint32_t kUnknownType = ClusGroupTypeUnknown;

// The node that a new group is on: the one by which the cluster was opened (MS-CMRP 3.1.4.2.43); else this computer's, if
// it is up; else the first that is.
std::uint32_t first_owner(const ClusterObject& cluster, const model::ClusterView& view) {
  const auto* connected = cluster.by_node.empty() ? nullptr : view.find(cluster.by_node);
  if (connected && connected->runs()) return connected->number;
  const auto* local = cluster.engine->local_node(view);
  if (local && local->state == NodeState::Up) return local->number;
  for (const auto& node : view.nodes)
    if (node.state == NodeState::Up) return node.number;
  return local ? local->number : 0;
}

Result<std::uint32_t> type_of(const CLUSTER_CREATE_GROUP_INFO* info) {
  if (!info) return kUnknownType;
  if (info->dwVersion != CLUSTER_CREATE_GROUP_INFO_VERSION) return Error::InvalidParameter;
  return number_of(info->groupType);
}

Result<void*> create_group(HCLUSTER hCluster, LPCWSTR name, const CLUSTER_CREATE_GROUP_INFO* info) {
  const auto text = read_text(name, kNameLimit);
  if (!text) return text.error();
  const auto type = type_of(info);
  if (!type) return type.error();
  const auto cluster = changeable_cluster(hCluster);
  if (!cluster) return cluster.error();
  const auto view = (*cluster)->look();
  if (!view) return view.error();
  const auto id = model::create_group((*cluster)->model(), (*cluster)->id(), *text, *type, first_owner(**cluster, **view));
  if (!id) return id.error();
  return open_created([&] { return open_handle<GroupObject>(*cluster, *id, *text, true); },
                      [&] { return model::delete_group((*cluster)->model(), (*cluster)->id(), *id); });
}

// A change of one group, of what is due by now.
template <class Operation>
Status change(HGROUP hGroup, Operation&& operation) {
  const auto group = standing(changeable_object<GroupObject>(hGroup));
  if (!group) return group.error();
  const auto& cluster = *(*group)->cluster;
  return operation(**group, cluster.model());
}

DWORD erase(HGROUP hGroup, Status (*erase_group)(model::Context, const std::string&, const std::string&)) {
  return guard([&] {
    return change(hGroup, [&](const GroupObject& group, model::Context) {
      return delete_with_dlls(*group.cluster, group.id,
                              [&](model::Context context) { return erase_group(context, group.cluster->id(), group.id); });
    });
  });
}

DWORD bring_online(HGROUP hGroup, HNODE hNode, DWORD flags, const void* buffer, DWORD size) {
  constexpr DWORD kMask = CLUSAPI_GROUP_ONLINE_IGNORE_RESOURCE_STATUS | CLUSAPI_GROUP_ONLINE_SYNCHRONOUS |
                          CLUSAPI_GROUP_ONLINE_BEST_POSSIBLE_NODE | CLUSAPI_GROUP_ONLINE_IGNORE_AFFINITY_RULE;
  return guard([&] {
    return change(hGroup, [&](const GroupObject& group, model::Context context) -> Status {
      if (const Status plain = check_options(flags, kMask, buffer, size); !plain) return plain;
      auto to = destination_of(group, hNode);
      if (!to) return to.error();
      to->ignores_locks = (flags & CLUSAPI_GROUP_ONLINE_IGNORE_RESOURCE_STATUS) != 0;
      to->best = (flags & CLUSAPI_GROUP_ONLINE_BEST_POSSIBLE_NODE) != 0;
      to->ignores_rules = (flags & CLUSAPI_GROUP_ONLINE_IGNORE_AFFINITY_RULE) != 0;
      const Status begun = model::online_with_providers(context, group.cluster->id(), group.id, *to);
      const bool waits = (flags & CLUSAPI_GROUP_ONLINE_SYNCHRONOUS) != 0 && begun.error() == Error::IoPending;
      return waits ? wait_until_settled(group) : begun;
    });
  });
}

DWORD take_offline(HGROUP hGroup, DWORD flags, const void* buffer, DWORD size) {
  return guard([&] {
    return change(hGroup, [&](const GroupObject& group, model::Context context) -> Status {
      if (const Status plain = check_options(flags, CLUSAPI_GROUP_OFFLINE_IGNORE_RESOURCE_STATUS, buffer, size); !plain)
        return plain;
      return model::offline_group(context, group.cluster->id(), group.id,
                                  (flags & CLUSAPI_GROUP_OFFLINE_IGNORE_RESOURCE_STATUS) != 0);
    });
  });
}

// What the group runs on its new owner, as the pages of MoveClusterGroup and of MoveClusterGroupEx say.
enum class Arrival { AsBefore, Persistent };

DWORD move(HGROUP hGroup, HNODE hNode, DWORD flags, const void* buffer, DWORD size, Arrival arrival) {
  constexpr DWORD kMask = CLUSAPI_GROUP_MOVE_IGNORE_RESOURCE_STATUS | CLUSAPI_GROUP_MOVE_RETURN_TO_SOURCE_NODE_ON_ERROR |
                          CLUSAPI_GROUP_MOVE_QUEUE_ENABLED | CLUSAPI_GROUP_MOVE_HIGH_PRIORITY_START |
                          CLUSAPI_GROUP_MOVE_FAILBACK | CLUSAPI_GROUP_MOVE_IGNORE_AFFINITY_RULE;
  return guard([&] {
    return change(hGroup, [&](const GroupObject& group, model::Context context) -> Status {
      constexpr DWORD kContradiction = CLUSAPI_GROUP_MOVE_IGNORE_RESOURCE_STATUS | CLUSAPI_GROUP_MOVE_QUEUE_ENABLED;
      if (const Status plain = check_options(flags, kMask, buffer, size); !plain) return plain;
      if ((flags & kContradiction) == kContradiction) return Error::InvalidParameter;
      auto to = destination_of(group, hNode);
      if (!to) return to.error();
      to->ignores_locks = (flags & CLUSAPI_GROUP_MOVE_IGNORE_RESOURCE_STATUS) != 0;
      to->ignores_rules = (flags & CLUSAPI_GROUP_MOVE_IGNORE_AFFINITY_RULE) != 0;
      to->queues = (flags & CLUSAPI_GROUP_MOVE_QUEUE_ENABLED) != 0;
      to->returns = (flags & CLUSAPI_GROUP_MOVE_RETURN_TO_SOURCE_NODE_ON_ERROR) != 0;
      to->is_live = asks_for_live_migration(buffer, size);
      to->to_persistent = arrival == Arrival::Persistent;
      model::Departure departure = group.departure();
      const Status moved = model::move_group(context, group.cluster->id(), group.id, *to, &departure);
      group.set_departure(std::move(departure));
      return moved.error() == Error::NodeCannotHost ? Status(cause::restate(model::refusal::kAffinityConflict)) : moved;
    });
  });
}

}  // namespace

HGROUP WINAPI CreateClusterGroup(HCLUSTER hCluster, LPCWSTR lpszGroupName) {
  return guard_handle<HGROUP>([&] { return create_group(hCluster, lpszGroupName, nullptr); });
}

HGROUP WINAPI CreateClusterGroupEx(HCLUSTER hCluster, LPCWSTR lpszGroupName, PCLUSTER_CREATE_GROUP_INFO pGroupInfo) {
  return guard_handle<HGROUP>([&] { return create_group(hCluster, lpszGroupName, pGroupInfo); });
}

HGROUP WINAPI OpenClusterGroup(HCLUSTER hCluster, LPCWSTR lpszGroupName) {
  return open_plain<GroupObject, HGROUP>(hCluster, lpszGroupName, kGroups);
}

HGROUP WINAPI OpenClusterGroupEx(HCLUSTER hCluster, LPCWSTR lpszGroupName, DWORD dwDesiredAccess, DWORD* lpdwGrantedAccess) {
  return open_ex<GroupObject, HGROUP>(hCluster, lpszGroupName, dwDesiredAccess, lpdwGrantedAccess, kGroups);
}

BOOL WINAPI CloseClusterGroup(HGROUP hGroup) { return close_object<GroupObject>(hGroup); }

HCLUSTER WINAPI GetClusterFromGroup(HGROUP hGroup) { return cluster_from<GroupObject>(hGroup); }

CLUSTER_GROUP_STATE WINAPI GetClusterGroupState(HGROUP hGroup, LPWSTR lpszNodeName, LPDWORD lpcchNodeName) {
  return guard_state(ClusterGroupStateUnknown, [&] { return state_of(hGroup, lpszNodeName, lpcchNodeName); });
}

DWORD WINAPI SetClusterGroupName(HGROUP hGroup, LPCWSTR lpszGroupName) {
  return rename_object<GroupObject>(hGroup, lpszGroupName, model::rename_group);
}

DWORD WINAPI SetClusterGroupNameEx(HGROUP hGroup, LPCWSTR lpszGroupName, LPCWSTR lpszReason) {
  log_reason("SetClusterGroupNameEx", hGroup, lpszReason);
  return rename_object<GroupObject>(hGroup, lpszGroupName, model::rename_group);
}

DWORD WINAPI DeleteClusterGroup(HGROUP hGroup) { return erase(hGroup, model::delete_group); }

DWORD WINAPI DeleteClusterGroupEx(HGROUP hGroup, LPCWSTR lpszReason) {
  log_reason("DeleteClusterGroupEx", hGroup, lpszReason);
  return erase(hGroup, model::delete_group);
}

DWORD WINAPI DestroyClusterGroup(HGROUP hGroup) { return erase(hGroup, model::destroy_group); }

DWORD WINAPI DestroyClusterGroupEx(HGROUP hGroup, LPCWSTR lpszReason) {
  log_reason("DestroyClusterGroupEx", hGroup, lpszReason);
  return erase(hGroup, model::destroy_group);
}

DWORD WINAPI OnlineClusterGroup(HGROUP hGroup, HNODE hDestinationNode) {
  return bring_online(hGroup, hDestinationNode, 0, nullptr, 0);
}

DWORD WINAPI OnlineClusterGroupEx(HGROUP hGroup, HNODE hDestinationNode, DWORD dwOnlineFlags, PBYTE lpInBuffer,
                                  DWORD cbInBufferSize) {
  return bring_online(hGroup, hDestinationNode, dwOnlineFlags, lpInBuffer, cbInBufferSize);
}

DWORD WINAPI OnlineClusterGroupEx2(HGROUP hGroup, HNODE hDestinationNode, DWORD dwOnlineFlags, PBYTE lpInBuffer,
                                   DWORD cbInBufferSize, LPCWSTR lpszReason) {
  log_reason("OnlineClusterGroupEx2", hGroup, lpszReason);
  return bring_online(hGroup, hDestinationNode, dwOnlineFlags, lpInBuffer, cbInBufferSize);
}

DWORD WINAPI OfflineClusterGroup(HGROUP hGroup) { return take_offline(hGroup, 0, nullptr, 0); }

DWORD WINAPI OfflineClusterGroupEx(HGROUP hGroup, DWORD dwOfflineFlags, PBYTE lpInBuffer, DWORD cbInBufferSize) {
  return take_offline(hGroup, dwOfflineFlags, lpInBuffer, cbInBufferSize);
}

DWORD WINAPI OfflineClusterGroupEx2(HGROUP hGroup, DWORD dwOfflineFlags, PBYTE lpInBuffer, DWORD cbInBufferSize,
                                    LPCWSTR lpszReason) {
  log_reason("OfflineClusterGroupEx2", hGroup, lpszReason);
  return take_offline(hGroup, dwOfflineFlags, lpInBuffer, cbInBufferSize);
}

DWORD WINAPI MoveClusterGroup(HGROUP hGroup, HNODE hDestinationNode) {
  return move(hGroup, hDestinationNode, 0, nullptr, 0, Arrival::AsBefore);
}

DWORD WINAPI MoveClusterGroupEx(HGROUP hGroup, HNODE hDestinationNode, DWORD dwMoveFlags, PBYTE lpInBuffer,
                                DWORD cbInBufferSize) {
  return move(hGroup, hDestinationNode, dwMoveFlags, lpInBuffer, cbInBufferSize, Arrival::Persistent);
}

DWORD WINAPI MoveClusterGroupEx2(HGROUP hGroup, HNODE hDestinationNode, DWORD dwMoveFlags, PBYTE lpInBuffer,
                                 DWORD cbInBufferSize, LPCWSTR lpszReason) {
  log_reason("MoveClusterGroupEx2", hGroup, lpszReason);
  return move(hGroup, hDestinationNode, dwMoveFlags, lpInBuffer, cbInBufferSize, Arrival::Persistent);
}

DWORD WINAPI CancelClusterGroupOperation(HGROUP hGroup, DWORD dwCancelFlags_RESERVED) {
  return guard([&] {
    return change(hGroup, [&](const GroupObject& group, model::Context context) -> Status {
      if (dwCancelFlags_RESERVED != 0) return Error::InvalidParameter;
      return model::cancel_group_operation(context, group.cluster->id(), group.id);
    });
  });
}
