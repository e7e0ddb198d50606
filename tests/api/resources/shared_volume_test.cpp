// Cluster shared volumes: disks that become volumes of every node, and disks again.
#include <cstring>

#include "../notify_fixture.hpp"
#include "../running_fixture.hpp"

namespace clus::test {
namespace {

using Names = std::vector<std::string>;

class SharedVolumes : public RunningTest {
 protected:
  void SetUp() override {
    configure(R"({"timeouts": {"online_ms": 0, "offline_ms": 0}, "disks": [{"signature": 4096}, {"signature": 8192},
                 {"guid": "0F8FAD5B-D9CB-469F-A165-70867728950E"}]})");
    make();
    disk_ = resource("Cluster Disk 1");
    storage_ = Group(OpenClusterGroup(cluster_.get(), wide("Available Storage").c_str()));
  }
  Resource resource(const char* name) const { return Resource(OpenClusterResource(cluster_.get(), wide(name).c_str())); }
  static DWORD share(const Resource& disk) { return AddResourceToClusterSharedVolumes(disk.get()); }
  static DWORD unshare(const Resource& disk) { return RemoveResourceFromClusterSharedVolumes(disk.get()); }
  Group group_of_volume(const Resource& disk) const { return Group(OpenClusterGroup(cluster_.get(), wide(group_of(disk)).c_str())); }

  // -1: the call has failed.
  static int is_on_volume(const char* path) {
    BOOL is_on = 77;
    return IsFileOnClusterSharedVolume(wide(path).c_str(), &is_on) == kSuccess ? is_on : -1;
  }
  static DWORD snapshot(const char* path, CLUSTER_SHARED_VOLUME_SNAPSHOT_STATE state) {
    return ClusterSharedVolumeSetSnapshotState(GUID{}, wide(path).c_str(), state);
  }

  Resource disk_;
  Group storage_;
};

TEST_F(SharedVolumes, go_on_in_a_group_of_their_own) {
  SetLastError(kUntouched);
  ASSERT_EQ(share(disk_), kSuccess);
  EXPECT_EQ(GetLastError(), kUntouched);
  EXPECT_EQ(state(disk_), ClusterResourceOnline);
  EXPECT_EQ(listed(cluster_, CLUSTER_ENUM_SHARED_VOLUME_RESOURCE), Names{"Cluster Disk 1"});
  EXPECT_EQ(listed(cluster_, CLUSTER_ENUM_SHARED_VOLUME_GROUP), Names{group_of(disk_)});
  const Group group = group_of_volume(disk_);
  EXPECT_EQ(state(group), ClusterGroupOnline);
  EXPECT_EQ(owner(group), owner(storage_));
  EXPECT_EQ(group_of(resource("Cluster Disk 2")), "Available Storage");
}

TEST_F(SharedVolumes, move_with_their_group) {
  ASSERT_EQ(share(disk_), kSuccess);
  const Group group = group_of_volume(disk_);
  ASSERT_EQ(MoveClusterGroup(group.get(), node("N3").get()), kSuccess);
  EXPECT_EQ(owner(group), "N3");
  EXPECT_EQ(state(disk_), ClusterResourceOnline);
}

TEST_F(SharedVolumes, are_disks_of_available_storage_again) {
  ASSERT_EQ(share(disk_), kSuccess);
  const std::string group = group_of(disk_);
  ASSERT_EQ(MoveClusterGroup(group_of_volume(disk_).get(), node("N3").get()), kSuccess);
  ASSERT_EQ(unshare(disk_), kSuccess);
  EXPECT_EQ(group_of(disk_), "Available Storage");
  EXPECT_EQ(state(disk_), ClusterResourceOnline) << "on another node";
  EXPECT_EQ(Group(OpenClusterGroup(cluster_.get(), wide(group).c_str())), nullptr);
  EXPECT_TRUE(listed(cluster_, CLUSTER_ENUM_SHARED_VOLUME_RESOURCE).empty());
  EXPECT_TRUE(listed(cluster_, CLUSTER_ENUM_SHARED_VOLUME_GROUP).empty());
  EXPECT_EQ(share(disk_), kSuccess) << "and volumes again";
}

TEST_F(SharedVolumes, can_be_made_of_disks_of_available_storage_only) {
  const Group web = new_group("Web");
  const Resource app = new_resource(web, "App"), elsewhere = new_resource(web, "Elsewhere", "Physical Disk");
  EXPECT_EQ(share(app), DWORD{ERROR_CLUSTER_RESTYPE_NOT_SUPPORTED});
  EXPECT_EQ(share(elsewhere), DWORD{ERROR_CLUSTER_INVALID_REQUEST});
  const Resource second = resource("Cluster Disk 2"), third = resource("Cluster Disk 3");
  ASSERT_EQ(OfflineClusterResource(second.get()), kSuccess);
  EXPECT_EQ(share(second), DWORD{ERROR_RESOURCE_NOT_ONLINE});
  ASSERT_EQ(OnlineClusterResource(second.get()), kSuccess);
  ASSERT_EQ(AddClusterResourceDependency(second.get(), third.get()), kSuccess);
  EXPECT_EQ(share(second), DWORD{ERROR_CLUSTER_INVALID_REQUEST});
  EXPECT_EQ(share(third), DWORD{ERROR_DEPENDENT_RESOURCE_EXISTS});
  EXPECT_EQ(unshare(disk_), DWORD{ERROR_CLUSTER_INVALID_REQUEST});
  ASSERT_EQ(share(disk_), kSuccess);
  EXPECT_EQ(share(disk_), DWORD{ERROR_OBJECT_ALREADY_EXISTS});
  EXPECT_EQ(AddResourceToClusterSharedVolumes(nullptr), DWORD{ERROR_INVALID_HANDLE});
}

TEST_F(SharedVolumes, are_changed_by_their_own_functions_alone) {
  ASSERT_EQ(share(disk_), kSuccess);
  const Group group = group_of_volume(disk_), web = new_group("Web");
  const Resource app = new_resource(web, "App");
  const DWORD kRefusal = ERROR_CLUSTER_USE_SHARED_VOLUMES_API;
  EXPECT_EQ(ChangeClusterResourceGroup(disk_.get(), web.get()), kRefusal);
  EXPECT_EQ(DeleteClusterGroup(group.get()), kRefusal);
  EXPECT_EQ(DestroyClusterGroup(group.get()), kRefusal);
  EXPECT_EQ(CreateClusterResource(group.get(), wide("Other").c_str(), wide("Physical Disk").c_str(), 0), nullptr);
  EXPECT_EQ(GetLastError(), kRefusal);
  EXPECT_EQ(SetClusterQuorumResource(disk_.get(), nullptr, CLUS_HYBRID_QUORUM), DWORD{ERROR_NOT_QUORUM_CAPABLE});
  ASSERT_EQ(OfflineClusterResource(disk_.get()), kSuccess);
  EXPECT_EQ(DeleteClusterResource(disk_.get()), kRefusal);
}

TEST_F(SharedVolumes, have_folders_that_are_the_same_everywhere) {
  EXPECT_EQ(is_on_volume("C:\\ClusterStorage\\Volume1\\a.vhdx"), 0);
  ASSERT_EQ(share(disk_), kSuccess);
  EXPECT_EQ(is_on_volume("C:\\ClusterStorage\\Volume1\\a.vhdx"), 1);
  EXPECT_EQ(is_on_volume("c:\\clusterstorage\\VOLUME1"), 1);
  EXPECT_EQ(is_on_volume("C:\\ClusterStorage\\Volume1\\"), 1);
  EXPECT_EQ(is_on_volume("\\\\?\\C:\\ClusterStorage\\Volume1\\a"), 1) << "the same path, without its limit";
  EXPECT_EQ(is_on_volume("c:/clusterstorage/volume1/a"), 1);
  EXPECT_EQ(is_on_volume("\\\\?\\C:/ClusterStorage/Volume1/a"), 0) << "a slash is part of a name there";
  EXPECT_EQ(is_on_volume("C:\\ClusterStorage\\Volume10"), 0);
  EXPECT_EQ(is_on_volume("C:\\ClusterStorage"), 0);
  EXPECT_EQ(is_on_volume("C:\\a.txt"), 0);
  const Resource third = resource("Cluster Disk 3");
  ASSERT_EQ(share(third), kSuccess);
  EXPECT_EQ(is_on_volume("C:\\ClusterStorage\\Volume2\\a"), 1);
  EXPECT_EQ(is_on_volume("\\\\?\\Volume{0f8fad5b-d9cb-469f-a165-70867728950e}\\a"), 1);
  ASSERT_EQ(unshare(third), kSuccess);
  EXPECT_EQ(is_on_volume("\\\\?\\Volume{0f8fad5b-d9cb-469f-a165-70867728950e}\\a"), 0);
  BOOL is_on = FALSE;
  EXPECT_EQ(IsFileOnClusterSharedVolume(nullptr, &is_on), DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(IsFileOnClusterSharedVolume(wide("C:\\a").c_str(), nullptr), DWORD{ERROR_INVALID_PARAMETER});
}

TEST_F(SharedVolumes, without_a_local_cluster_there_are_none) {
  destroy(cluster_);
  EXPECT_EQ(is_on_volume("C:\\ClusterStorage\\Volume1\\a"), 0);
  EXPECT_EQ(snapshot("C:\\ClusterStorage\\Volume1", ClusterSharedVolumePrepareForFreeze), DWORD{EPT_S_NOT_REGISTERED});
}

TEST_F(SharedVolumes, are_kept_while_a_snapshot_is_made) {
  const char* const volume = "C:\\ClusterStorage\\Volume1";
  EXPECT_EQ(snapshot(volume, ClusterSharedVolumePrepareForFreeze), DWORD{ERROR_NON_CSV_PATH});
  ASSERT_EQ(share(disk_), kSuccess);
  EXPECT_EQ(snapshot(volume, ClusterSharedVolumeSnapshotStateUnknown), DWORD{ERROR_INVALID_PARAMETER});
  ASSERT_EQ(snapshot(volume, ClusterSharedVolumePrepareForHWSnapshot), kSuccess);
  EXPECT_EQ(unshare(disk_), DWORD{ERROR_CLUSTER_BACKUP_IN_PROGRESS});
  ASSERT_EQ(snapshot(volume, ClusterSharedVolumeHWSnapshotCompleted), kSuccess);
  EXPECT_EQ(unshare(disk_), kSuccess);
}

TEST_F(SharedVolumes, are_not_made_through_handles_for_reading) {
  DWORD granted = 0;
  const Resource reading(OpenClusterResourceEx(cluster_.get(), wide("Cluster Disk 1").c_str(), GENERIC_READ, &granted));
  EXPECT_EQ(share(reading), DWORD{ERROR_ACCESS_DENIED});
  ASSERT_EQ(share(disk_), kSuccess);
  EXPECT_EQ(unshare(reading), DWORD{ERROR_ACCESS_DENIED});
}

TEST_F(SharedVolumes, tell_ports_that_they_come_change_and_go) {
  const Port port = port_on(cluster_, Filters{{CLUSTER_OBJECT_TYPE_SHARED_VOLUME, CLUSTER_CHANGE_SHARED_VOLUME_ALL_V2}});
  const auto told = [&]() -> std::pair<LONGLONG, CLUSTER_SHARED_VOLUME_STATE_INFO_EX> {
    DWORD_PTR key = 0;
    NOTIFY_FILTER_AND_TYPE filter = {};
    CLUSTER_SHARED_VOLUME_STATE_INFO_EX info = {};
    BYTE buffer[2 * sizeof info];
    DWORD bytes = sizeof buffer;
    const DWORD error = GetClusterNotifyV2(port.get(), &key, &filter, buffer, &bytes, nullptr, nullptr, nullptr,
                                           nullptr, nullptr, nullptr, nullptr, nullptr, 0);
    const DWORD end_marks = filter.FilterFlags == CLUSTER_CHANGE_SHARED_VOLUME_STATE_V2 ? 8 : 0;   // of a property list
    if (error == kSuccess) std::memcpy(&info, buffer + bytes - end_marks - sizeof info, sizeof info);
    return {error == kSuccess ? filter.FilterFlags : -LONGLONG{error}, info};
  };
  ASSERT_EQ(share(disk_), kSuccess);
  const auto [added, info] = told();
  EXPECT_EQ(added, LONGLONG{CLUSTER_CHANGE_SHARED_VOLUME_ADDED_V2});
  EXPECT_EQ(narrow(info.szVolumeFriendlyName), "C:\\ClusterStorage\\Volume1");
  EXPECT_EQ(narrow(info.szNodeName), owner(storage_));
  EXPECT_EQ(info.VolumeState, SharedVolumeStateActive);
  ASSERT_EQ(snapshot("C:\\ClusterStorage\\Volume1", ClusterSharedVolumePrepareForFreeze), kSuccess);
  const auto [changed, redirected] = told();
  EXPECT_EQ(changed, LONGLONG{CLUSTER_CHANGE_SHARED_VOLUME_STATE_V2});
  EXPECT_EQ(redirected.VolumeState, SharedVolumeStateActiveRedirected);
  ASSERT_EQ(snapshot("C:\\ClusterStorage\\Volume1", ClusterSharedVolumeHWSnapshotCompleted), kSuccess);
  EXPECT_EQ(told().first, LONGLONG{CLUSTER_CHANGE_SHARED_VOLUME_STATE_V2});
  ASSERT_EQ(OfflineClusterResource(disk_.get()), kSuccess);
  EXPECT_EQ(told().second.VolumeState, SharedVolumeStateUnavailable);
  ASSERT_EQ(unshare(disk_), kSuccess);
  EXPECT_EQ(told().first, LONGLONG{CLUSTER_CHANGE_SHARED_VOLUME_REMOVED_V2});
  EXPECT_EQ(told().first, -LONGLONG{WAIT_TIMEOUT});
}

}  // namespace
}  // namespace clus::test
