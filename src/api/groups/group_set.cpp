// Group sets, their groups and their list.
#include "model/groups/group_sets.hpp"

#include "api/edge/created.hpp"
#include "api/lists/list.hpp"
#include "api/edge/open_object.hpp"

using namespace clus;
using namespace clus::api;

namespace {

constexpr Lookup kGroupSets{model::ObjectKind::GroupSet, Error::GroupSetNotFound};
using GroupSetList = ListObject<Kind::GroupSetEnum>;

static_assert(static_cast<int>(failover::StartupSetting::Delay) == GROUPSET_READY_SETTING_DELAY);
static_assert(static_cast<int>(failover::StartupSetting::Online) == GROUPSET_READY_SETTING_ONLINE);
static_assert(static_cast<int>(failover::StartupSetting::OsHeartbeat) == GROUPSET_READY_SETTING_OS_HEARTBEAT);
static_assert(static_cast<int>(failover::StartupSetting::ApplicationReady) == GROUPSET_READY_SETTING_APPLICATION_READY);
static_assert(failover::kSetPending == CLUSGROUPSET_STATUS_GROUPS_PENDING);
static_assert(failover::kSetOnline == CLUSGROUPSET_STATUS_GROUPS_ONLINE);

// A new set, opened. `make` makes it and returns its id.
template <class Make>
Result<void*> create(HCLUSTER hCluster, LPCWSTR name, Make&& make) {
  const auto text = read_text(name, kNameLimit);
  if (!text) return text.error();
  const auto cluster = standing(changeable_cluster(hCluster));
  if (!cluster) return cluster.error();
  const auto id = make((*cluster)->model(), (*cluster)->id(), *text);
  if (!id) return id.error();
  return open_created([&] { return open_handle<GroupSetObject>(*cluster, *id, *text, true); },
                      [&] { return model::delete_group_set((*cluster)->model(), (*cluster)->id(), *id); });
}

DWORD delete_set(HGROUPSET hGroupSet) {
  return guard([&]() -> Status {
    const auto set = standing(changeable_object<GroupSetObject>(hGroupSet));
    if (!set) return set.error();
    const auto& cluster = *(*set)->cluster;
    return model::delete_group_set(cluster.model(), cluster.id(), (*set)->id);
  });
}

DWORD add_group(HGROUPSET hGroupSet, HGROUP hGroup, const std::optional<model::AvailabilityDomains>& domains) {
  return guard([&]() -> Status {
    const auto pair = pair_of<GroupSetObject, GroupObject>(hGroupSet, hGroup, true);
    if (!pair) return pair.error();
    const auto& [set, group] = *pair;
    if (!group->writable) return refuse_to_change();
    return model::add_group_to_set(set->cluster->model(), set->cluster->id(), set->id, group->id, domains);
  });
}

DWORD remove_group(HGROUP hGroup) {
  return guard([&]() -> Status {
    const auto group = standing(changeable_object<GroupObject>(hGroup));
    if (!group) return group.error();
    const auto& cluster = *(*group)->cluster;
    return model::remove_group_from_set(cluster.model(), cluster.id(), (*group)->id);
  });
}

}  // namespace

HGROUPSET WINAPI CreateClusterGroupSet(HCLUSTER hCluster, LPCWSTR groupSetName) {
  return guard_handle<HGROUPSET>([&] { return create(hCluster, groupSetName, model::create_group_set); });
}

HGROUPSET WINAPI CreateClusterAvailabilitySet(HCLUSTER hCluster, LPCWSTR lpAvailabilitySetName,
                                              PCLUSTER_AVAILABILITY_SET_CONFIG pAvailabilitySetConfig) {
  return guard_handle<HGROUPSET>([&]() -> Result<void*> {
    const auto* config = pAvailabilitySetConfig;
    if (!config || config->dwVersion != CLUSTER_AVAILABILITY_SET_CONFIG_V1) return Error::InvalidParameter;
    const model::AvailabilityDomains domains{config->dwFaultDomains, config->dwUpdateDomains};
    return create(hCluster, lpAvailabilitySetName,
                  [&](model::Context context, const std::string& cluster_id, const std::string& name) {
                    return model::create_availability_set(context, cluster_id, name, domains,
                                                          config->bReserveSpareNode);
                  });
  });
}

HGROUPSET WINAPI OpenClusterGroupSet(HCLUSTER hCluster, LPCWSTR lpszGroupSetName) {
  constexpr Access kMost{GENERIC_ALL, true, true};  // there is no Ex form for accounts that may only read
  return guard_handle<HGROUPSET>(
      [&] { return open_object<GroupSetObject>(hCluster, lpszGroupSetName, kMost, kGroupSets); });
}

BOOL WINAPI CloseClusterGroupSet(HGROUPSET hGroupSet) { return close_object<GroupSetObject>(hGroupSet); }

HCLUSTER WINAPI GetClusterFromGroupSet(HGROUPSET hGroupSet) { return cluster_from<GroupSetObject>(hGroupSet); }

DWORD WINAPI DeleteClusterGroupSet(HGROUPSET hGroupSet) { return delete_set(hGroupSet); }

DWORD WINAPI DeleteClusterGroupSetEx(HGROUPSET hGroupSet, LPCWSTR lpszReason) {
  log_reason("DeleteClusterGroupSetEx", hGroupSet, lpszReason);
  return delete_set(hGroupSet);
}

// ---- groups -------------------------------------------------------------------------------------------------------

DWORD WINAPI ClusterAddGroupToGroupSet(HGROUPSET hGroupSet, HGROUP hGroup) { return add_group(hGroupSet, hGroup, {}); }

DWORD WINAPI ClusterAddGroupToGroupSetWithDomains(HGROUPSET hGroupSet, HGROUP hGroup, DWORD faultDomain,
                                                  DWORD updateDomain) {
  return add_group(hGroupSet, hGroup, model::AvailabilityDomains{faultDomain, updateDomain});
}

DWORD WINAPI ClusterAddGroupToGroupSetWithDomainsEx(HGROUPSET hGroupSet, HGROUP hGroup, DWORD faultDomain,
                                                    DWORD updateDomain, LPCWSTR lpszReason) {
  log_reason("ClusterAddGroupToGroupSetWithDomainsEx", hGroupSet, lpszReason);
  return add_group(hGroupSet, hGroup, model::AvailabilityDomains{faultDomain, updateDomain});
}

DWORD WINAPI ClusterRemoveGroupFromGroupSet(HGROUP hGroup) { return remove_group(hGroup); }

DWORD WINAPI ClusterRemoveGroupFromGroupSetEx(HGROUP hGroup, LPCWSTR lpszReason) {
  log_reason("ClusterRemoveGroupFromGroupSetEx", hGroup, lpszReason);
  return remove_group(hGroup);
}

// ---- the list -----------------------------------------------------------------------------------------------------

HGROUPSETENUM WINAPI ClusterGroupSetOpenEnum(HCLUSTER hCluster) {
  return guard_handle<HGROUPSETENUM>([&]() -> Result<void*> {
    const auto cluster = standing(cluster_of(hCluster));
    if (!cluster) return cluster.error();
    auto listed = model::list_cluster((*cluster)->model(), (*cluster)->id(), model::list::kGroupSets);
    if (!listed) return listed.error();
    return open_handle<GroupSetList>(std::move(*listed));
  });
}

DWORD WINAPI ClusterGroupSetGetEnumCount(HGROUPSETENUM hGroupSetEnum) { return count<GroupSetList>(hGroupSetEnum); }

DWORD WINAPI ClusterGroupSetEnum(HGROUPSETENUM hGroupSetEnum, DWORD dwIndex, LPWSTR lpszName, LPDWORD lpcchName) {
  DWORD type = 0;
  return item<GroupSetList>(hGroupSetEnum, dwIndex, &type, lpszName, lpcchName);
}

DWORD WINAPI ClusterGroupSetCloseEnum(HGROUPSETENUM hGroupSetEnum) { return close<GroupSetList>(hGroupSetEnum); }
