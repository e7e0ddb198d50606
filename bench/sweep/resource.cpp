// Many resources: each in a group of its own, all in one group, in a chain, as disks; and many types.
#include "scene.hpp"

namespace clus::bench {
namespace {

DWORD list_ties(Scene& s, HRESOURCE resource) {
  return read_names(s, ClusterResourceOpenEnum(resource, CLUSTER_RESOURCE_ENUM_ALL), ClusterResourceGetEnumCount,
                    ClusterResourceEnum, ClusterResourceCloseEnum);
}

void run_resources(Scene& s, const std::vector<HRESOURCE>& all, const char* grows) {
  s.each(
      "OnlineClusterResource",
      [&](int i) {
        return i % 3 == 0   ? OnlineClusterResource(all[i])
               : i % 3 == 1 ? OnlineClusterResourceEx(all[i], 0, nullptr, 0)
                            : OnlineClusterResourceEx2(all[i], 0, nullptr, 0, kReason);
      },
      grows);
  s.each(
      "RestartClusterResource",
      [&](int i) { return i % 2 ? RestartClusterResource(all[i], 0) : RestartClusterResourceEx(all[i], 0, kReason); },
      grows);
  s.each(
      "OfflineClusterResource",
      [&](int i) {
        return i % 3 == 0   ? OfflineClusterResource(all[i])
               : i % 3 == 1 ? OfflineClusterResourceEx(all[i], 0, nullptr, 0)
                            : OfflineClusterResourceEx2(all[i], 0, nullptr, 0, kReason);
      },
      grows);
}

void many_resources(Scene& s) {
  const auto groups = s.groups("G");
  std::vector<HRESOURCE> all(s.n), others(s.n);
  s.each("CreateClusterResource", [&](int i) {
    return all[i] = i % 2 ? CreateClusterResource(groups[i], s.name("Q", i), kApplication, 0)
                          : CreateClusterResourceEx(groups[i], s.name("Q", i), kApplication, 0, kReason);
  });
  s.prepare([&](int i) { return startable(all[i]); });
  s.each("SetClusterResourceName", [&](int i) {
    return i % 2 ? SetClusterResourceName(all[i], s.name("R", i))
                 : SetClusterResourceNameEx(all[i], s.name("R", i), kReason);
  });
  s.each("open a resource and ask for its state", [&](int i) {
    HRESOURCE one = i % 2 ? OpenClusterResource(s.cluster, s.name("R", i))
                          : OpenClusterResourceEx(s.cluster, s.name("R", i), GENERIC_ALL, nullptr);
    return holds(GetClusterResourceState(one, s.text.data(), s.room(), nullptr, nullptr) == ClusterResourceOffline &&
                 CloseCluster(GetClusterFromResource(one)) &&
                 ClusterRegCloseKey(GetClusterResourceKey(one, KEY_READ)) == 0 && CloseClusterResource(one));
  });
  s.prepare([&](int i) { return others[i] = OpenClusterResource(s.cluster, s.name("G", i)); });
  s.each("CanResourceBeDependent", [&](int i) { return holds(CanResourceBeDependent(all[i], others[i])); });
  s.each("AddClusterResourceDependency",
         [&](int i) { return AddClusterResourceDependencyEx(all[i], others[i], kReason); });
  s.each("GetClusterResourceDependencyExpression",
         [&](int i) { return GetClusterResourceDependencyExpression(all[i], s.text.data(), s.room()); });
  s.each("ClusterResourceOpenEnum", [&](int i) { return list_ties(s, all[i]); });
  s.once("ClusterResourceOpenEnumEx", [&] {
    return read_items<CLUSTER_RESOURCE_ENUM_ITEM>(s, ClusterResourceOpenEnumEx(s.cluster, nullptr, 0, nullptr, 0, 0),
                                                  ClusterResourceGetEnumCountEx, ClusterResourceEnumEx,
                                                  ClusterResourceCloseEnumEx);
  });
  s.once("ClusterResourceTypeOpenEnum", [&] {
    return read_names(s, ClusterResourceTypeOpenEnum(s.cluster, kApplication, CLUSTER_RESOURCE_TYPE_ENUM_ALL),
                      ClusterResourceTypeGetEnumCount, ClusterResourceTypeEnum, ClusterResourceTypeCloseEnum);
  });
  run_resources(s, all, nullptr);
  s.each("RemoveClusterResourceDependency",
         [&](int i) { return RemoveClusterResourceDependencyEx(all[i], others[i], kReason); });
  s.each("ChangeClusterResourceGroup", [&](int i) {
    HGROUP next = groups[(i + 1) % s.n];
    return i % 3 == 0   ? ChangeClusterResourceGroup(all[i], next)
           : i % 3 == 1 ? ChangeClusterResourceGroupEx(all[i], next, 0)
                        : ChangeClusterResourceGroupEx2(all[i], next, 0, kReason);
  });
  s.each("DeleteClusterResource",
         [&](int i) { return i % 2 ? DeleteClusterResource(all[i]) : DeleteClusterResourceEx(all[i], kReason); });
  s.each("FailClusterResource",
         [&](int i) { return i % 2 ? FailClusterResource(others[i]) : FailClusterResourceEx(others[i], kReason); });
}

void fan_of_resources(Scene& s) {
  HGROUP group = s.group("One");
  HRESOURCE one = OpenClusterResource(s.cluster, u"One");
  std::vector<HRESOURCE> all(s.n);
  s.each(
      "CreateClusterResource",
      [&](int i) { return all[i] = CreateClusterResource(group, s.name("R", i), kApplication, 0); }, grows::kList);
  s.prepare([&](int i) { return startable(all[i]); });
  s.each(
      "one depends on all", [&](int i) { return AddClusterResourceDependency(one, all[i]); }, grows::kList);
  s.once("list what it needs", [&] { return list_ties(s, one); });
  s.once("OnlineClusterGroup", [&] { return OnlineClusterGroup(group, nullptr); });
  s.each("GetClusterGroupState",
         [&](int) { return holds(GetClusterGroupState(group, nullptr, nullptr) == ClusterGroupOnline); });
  s.once("MoveClusterGroup", [&] { return MoveClusterGroup(group, s.nodes[1]); });
  s.once("OfflineClusterGroup", [&] { return OfflineClusterGroup(group); });
  s.each(
      "it depends on none any more", [&](int i) { return RemoveClusterResourceDependency(one, all[i]); }, grows::kList);
  s.once("an expression of all", [&] { return SetClusterResourceDependencyExpression(one, s.all_of("R")); });
  SetClusterResourceDependencyExpression(one, u"");
  s.each("all depend on one", [&](int i) { return AddClusterResourceDependency(all[i], one); });
  s.once("list what needs it", [&] { return list_ties(s, one); });
  s.each("OnlineClusterResource", [&](int i) { return OnlineClusterResource(all[i]); });
  s.once("stop the one, and all follow", [&] { return OfflineClusterResource(one); });
  HGROUP other = CreateClusterGroup(s.cluster, u"Other");
  MoveClusterGroup(other, s.nodes[1]);
  s.once("ChangeClusterResourceGroup", [&] { return ChangeClusterResourceGroup(one, other); });
  s.once("DestroyClusterGroup", [&] { return DestroyClusterGroup(other); });
}

// A chain has at most 100 resources.
void chain_of_resources(Scene& s) {
  HGROUP group = s.group("First");
  HRESOURCE first = OpenClusterResource(s.cluster, u"First");
  const auto all = s.resources(group, "R");
  s.each("AddClusterResourceDependency",
         [&](int i) { return AddClusterResourceDependency(all[i], i == 0 ? first : all[i - 1]); });
  s.once("start the last, and all before it", [&] { return OnlineClusterResource(all.back()); });
  s.once("GetClusterResourceNetworkName", [&] {
    return holds(!GetClusterResourceNetworkName(all.back(), s.text.data(), s.room()) &&
                 GetLastError() == ERROR_DEPENDENCY_NOT_FOUND);
  });
  s.once("MoveClusterGroup", [&] { return MoveClusterGroup(group, s.nodes[1]); });
  s.once("stop the first, and all follow", [&] { return OfflineClusterResource(first); });
  run_resources(s, all, grows::kGroup);
  s.each(
      "DeleteClusterResource", [&](int i) { return DeleteClusterResource(all[s.n - 1 - i]); }, grows::kList);
}

void many_types(Scene& s) {
  s.each("CreateClusterResourceType", [&](int i) {
    PCWSTR name = s.name("T", i);
    return i % 2 ? CreateClusterResourceType(s.cluster, name, name, u"t.dll", 5'000, 60'000)
                 : CreateClusterResourceTypeEx(s.cluster, name, name, u"t.dll", 5'000, 60'000, kReason);
  });
  s.each("GetClusterResourceTypeKey",
         [&](int i) { return ClusterRegCloseKey(GetClusterResourceTypeKey(s.cluster, s.name("T", i), KEY_READ)); });
  s.each("DeleteClusterResourceType", [&](int i) {
    return i % 2 ? DeleteClusterResourceType(s.cluster, s.name("T", i))
                 : DeleteClusterResourceTypeEx(s.cluster, s.name("T", i), kReason);
  });
}

void many_disks(Scene& s) {
  HGROUP storage = OpenClusterGroup(s.cluster, u"Available Storage");
  const auto all = s.resources(storage, "Disk", u"Physical Disk");
  s.prepare([&](int i) {
    auto list = number_property(u"DiskSignature", i + 1);
    return ClusterResourceControl(all[i], nullptr, CLUSCTL_RESOURCE_SET_PRIVATE_PROPERTIES, list.data(),
                                  list.size() * sizeof(DWORD), nullptr, 0, s.room());
  });
  s.once("OnlineClusterGroup", [&] { return OnlineClusterGroup(storage, nullptr); });
  s.each("GET_DISK_INFO", [&](int i) {
    return ClusterResourceControl(all[i], nullptr, CLUSCTL_RESOURCE_STORAGE_GET_DISK_INFO, nullptr, 0, s.text.data(),
                                  kRoom, s.room());
  });
  s.each(
      "AddResourceToClusterSharedVolumes", [&](int i) { return AddResourceToClusterSharedVolumes(all[i]); },
      grows::kDisks);
  const auto path = [&](int i) { return s.name("C:\\ClusterStorage\\Volume", i + 1); };
  s.each("IsFileOnClusterSharedVolume", [&](int i) { return IsFileOnClusterSharedVolume(path(i), s.as<BOOL>()); });
  s.each("ClusterSharedVolumeSetSnapshotState", [&](int i) {
    return ClusterSharedVolumeSetSnapshotState({}, path(i), ClusterSharedVolumeHWSnapshotCompleted);
  });
  s.each(
      "RemoveResourceFromClusterSharedVolumes", [&](int i) { return RemoveResourceFromClusterSharedVolumes(all[i]); },
      grows::kGroup);
  s.each(
      "SetClusterQuorumResource",
      [&](int i) {
        return i % 2 ? SetClusterQuorumResource(all[i], nullptr, CLUS_HYBRID_QUORUM)
                     : SetClusterQuorumResourceEx(all[i], nullptr, CLUS_HYBRID_QUORUM, kReason);
      },
      grows::kGroup);
  s.each("GetClusterQuorumResource", [&](int) {
    WCHAR device[260];
    DWORD cch = 260, size = 0;
    return GetClusterQuorumResource(s.cluster, s.text.data(), s.room(), device, &cch, &size);
  });
}

}  // namespace

std::vector<Script> resource_scripts() {
  return {{"resources", many_resources},
          {"fan of resources", fan_of_resources},
          {"chain of resources", chain_of_resources, 9},
          {"types", many_types},
          {"disks", many_disks, 10}};
}

}  // namespace clus::bench
