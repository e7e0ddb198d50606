// Paths on shared volumes, and all others.
#include "fixture.hpp"

namespace clus::test {
namespace {

const std::string kMount = R"(C:\ClusterStorage\Volume1\)",
                  kGuidPath = R"(\\?\Volume{0f8fad5b-d9cb-469f-a165-70867728950e}\)";
const std::string kSystemVolume = R"(\\?\Volume{de8b99bb-895e-4a1d-9d64-9b82fa068d76}\)";

// Returns the path that a function answers with, or its last error.
template <class Function>
std::string answer_of(Function function, const std::string& path, DWORD cch = 200) {
  WCHAR found[200];
  SetLastError(kUntouched);
  return function(wide(path).c_str(), found, cch) ? narrow(found) : std::to_string(GetLastError());
}

class ResutilsVolumes : public ResutilsTest {
 protected:
  void SetUp() override {
    ResutilsTest::SetUp();
    disk_ = open_resource("Cluster Disk 2");
    ASSERT_OK(AddResourceToClusterSharedVolumes(disk_.get()));
  }
  Resource disk_;
};

TEST_F(ResutilsVolumes, every_spelling_of_a_path_leads_to_its_volume) {
  for (const std::string& mount :
       {kMount, std::string(R"(c:\clusterstorage\VOLUME1\)"), R"(\\?\)" + kMount, kGuidPath,
        kSystemVolume + kMount.substr(3), R"(\\?\GLOBALROOT\Device\Harddisk0\Partition1\)" + kMount.substr(3),
        R"(\\?\GLOBALROOT\Device\HarddiskVolume1\)" + kMount.substr(3)}) {
    for (const std::string& path :
         {mount, mount.substr(0, mount.size() - 1), mount + R"(not\there.txt)", mount + std::string(5000, 'x')}) {
      EXPECT_TRUE(ClusterIsPathOnSharedVolume(wide(path).c_str())) << path;
      EXPECT_EQ(answer_of(ClusterGetVolumePathName, path), mount);
    }
    EXPECT_EQ(answer_of(ClusterGetVolumeNameForVolumeMountPoint, mount, 51), kGuidPath) << mount;
  }
  EXPECT_EQ(answer_of(ClusterGetVolumePathName, "C:/Other/../ClusterStorage/./Volume1/f"), kMount);
  EXPECT_TRUE(ClusterIsPathOnSharedVolume((wide(kMount) + WCHAR{0xD800}).c_str()));
}

TEST_F(ResutilsVolumes, other_paths_are_on_none) {
  for (const std::string& path :
       Names{"", "relative", "/tmp", "C:", R"(C:\ClusterStorage\)", R"(C:\ClusterStorage\Volume10\f)",
             R"(D:\ClusterStorage\Volume1\)", kMount + R"(..\f)", kSystemVolume + "f", R"(\\)", R"(\\?\)",
             R"(C:\ClusterStorage\)" + std::string(40'000, 'x')}) {
    SCOPED_TRACE(path.substr(0, 80));
    EXPECT_FAILS(ClusterIsPathOnSharedVolume(wide(path).c_str()), 0);
    EXPECT_EQ(answer_of(ClusterGetVolumeNameForVolumeMountPoint, path), "87");
    EXPECT_CODE(ClusterClearBackupStateForSharedVolume(wide(path).c_str()), 87);
  }
  EXPECT_FAILS(ClusterIsPathOnSharedVolume(nullptr), 87);
}

TEST_F(ResutilsVolumes, only_the_mount_point_of_a_mounted_volume_has_a_name) {
  EXPECT_EQ(answer_of(ClusterGetVolumeNameForVolumeMountPoint, R"(C:\ClusterStorage\Volume1)"), "123");
  EXPECT_EQ(answer_of(ClusterGetVolumeNameForVolumeMountPoint, kMount + R"(not\there\)"), "123");
  EXPECT_EQ(answer_of(ClusterGetVolumeNameForVolumeMountPoint, kMount, 49), "206");
  EXPECT_EQ(answer_of(ClusterGetVolumePathName, kMount, 26), "206");
#if defined(_WIN32)
  const std::filesystem::path file = kMount + utf8(folder_.path().filename());
  if (ResUtilCreateDirectoryTree(file.c_str()) == kSuccess) {
    EXPECT_EQ(answer_of(ClusterGetVolumeNameForVolumeMountPoint, utf8(file)), "87");
    for (auto made = file; RemoveDirectoryW(made.c_str());) made = made.parent_path();
  }
#endif
  ASSERT_OK(OfflineClusterResource(disk_.get()));
  EXPECT_EQ(answer_of(ClusterGetVolumeNameForVolumeMountPoint, kMount), "5951");
}

TEST_F(ResutilsVolumes, a_backup_gets_both_names_and_its_state_is_cleared) {
  const Text file = wide(kMount + "f");
  WCHAR mount[64], name[64];
  DWORD cch_mount = 26, cch_name = 0;
  EXPECT_CODE(ClusterPrepareSharedVolumeForBackup(file.c_str(), mount, &cch_mount, name, &cch_name), 234);
  EXPECT_EQ(std::pair(cch_mount, cch_name), std::pair(DWORD{27}, DWORD{50}));
  ASSERT_OK(ClusterPrepareSharedVolumeForBackup(file.c_str(), mount, &cch_mount, name, &cch_name));
  EXPECT_EQ(narrow(mount) + narrow(name), kMount + kGuidPath);
  ASSERT_OK(ClusterSharedVolumeSetSnapshotState({}, name, ClusterSharedVolumePrepareForHWSnapshot));
  EXPECT_CODE(RemoveResourceFromClusterSharedVolumes(disk_.get()), ERROR_CLUSTER_BACKUP_IN_PROGRESS);
  ASSERT_OK(ClusterClearBackupStateForSharedVolume(file.c_str()));
  EXPECT_CODE(RemoveResourceFromClusterSharedVolumes(disk_.get()), 0);
}

using ResutilsWithoutCluster = ClusterTest;

TEST_F(ResutilsWithoutCluster, ordinary_paths_are_answered_without_a_state_folder) {
  EXPECT_FAILS(ClusterIsPathOnSharedVolume(W("C:\\Users\\f")), 0);
  EXPECT_EQ(answer_of(ClusterGetVolumePathName, R"(C:\Users\f)"), R"(C:\)");
  EXPECT_EQ(answer_of(ClusterGetVolumePathName, ""), "0");
  EXPECT_EQ(answer_of(ClusterGetVolumePathName, "not/there"), answer_of(ClusterGetVolumePathName, "."));
#if !defined(_WIN32)
  EXPECT_EQ(answer_of(ClusterGetVolumePathName, "/proc/not/there"), "/proc/");
#endif
  EXPECT_TRUE(std::filesystem::is_empty(folder_.path()));
  EXPECT_FAILS(ClusterIsPathOnSharedVolume(wide(kMount).c_str()), 0);
  EXPECT_EQ(answer_of(ClusterGetVolumePathName, kMount), R"(C:\)");
  EXPECT_EQ(answer_of(ClusterGetVolumeNameForVolumeMountPoint, kMount), "87");
  EXPECT_CODE(ResUtilEnumResources(
                  nullptr, nullptr, [](HRESOURCE, HRESOURCE, void*) { return DWORD{0}; }, nullptr),
              EPT_S_NOT_REGISTERED);
}

}  // namespace
}  // namespace clus::test
