// Control codes of disks and of their type.
#include "control_calls.hpp"

namespace clus::test::controls {
namespace {

constexpr DWORD kE = 1U << 4, kF = 1U << 5;  // drive letters
constexpr DWORD kInfo = CLUSCTL_RESOURCE_STORAGE_GET_DISK_INFO, kInfoEx = CLUSCTL_RESOURCE_STORAGE_GET_DISK_INFO_EX,
                kInfoEx2 = CLUSCTL_RESOURCE_STORAGE_GET_DISK_INFO_EX2;
constexpr char kGuid[] = "{0f8fad5b-d9cb-469f-a165-70867728950e}";

HRESOURCE with_letter(World& w, DWORD mask = kE) {
  done(w.disk(), CLUSCTL_RESOURCE_STORAGE_SET_DRIVELETTER, bytes_from(CLUS_STORAGE_SET_DRIVELETTER{1, mask}));
  return w.disk();
}
std::string mount_points(World& w) { return told(w.disk(), CLUSCTL_RESOURCE_STORAGE_GET_MOUNTPOINTS, dword(1)); }

HRESOURCE gpt_disk(World& w) {
  const HRESOURCE disk = w.resource(w.group(), "GPT", "Physical Disk");
  done(disk, CLUSCTL_RESOURCE_SET_PRIVATE_PROPERTIES, World::list({World::text("DiskIdGuid", kGuid)}));
  return disk;
}

void delete_disk(World& w) {
  ASSERT_EQ(OfflineClusterResource(w.disk()), kSuccess);
  ASSERT_EQ(DeleteClusterResource(w.disk()), kSuccess);
}

CLUS_PARTITION_INFO partition(HRESOURCE disk) {
  return as<CLUS_PARTITION_INFO>(value_of(told(disk, kInfo), CLUSPROP_SYNTAX_PARTITION_INFO));
}
CLUS_PARTITION_INFO_EX partition_ex(HRESOURCE disk) {
  return as<CLUS_PARTITION_INFO_EX>(value_of(told(disk, kInfoEx), CLUSPROP_SYNTAX_PARTITION_INFO_EX));
}

void begins_with(HRESOURCE disk, DWORD syntax, const std::string& data) {
  for (const DWORD code : {kInfo, kInfoEx, kInfoEx2}) {
    const Values values = values_of(told(disk, code));
    ASSERT_FALSE(values.empty());
    EXPECT_EQ(values.front(), std::pair(syntax, data));
  }
}

std::string mbr_id(DWORD signature) { return dword(1) + dword(signature); }

void maintain(World& w, BOOL on) {
  done(w.disk(), CLUSCTL_RESOURCE_SET_MAINTENANCE_MODE, dword(static_cast<DWORD>(on)));
}
std::string maintenance(World& w, DWORD output_cb = sizeof(CLUS_MAINTENANCE_MODE_INFO)) {
  return sent(w.disk(), CLUSCTL_RESOURCE_QUERY_MAINTENANCE_MODE, {}, output_cb).bytes;
}

constexpr Statement kDisks[] = {
    {"3.1.4.3.1.38, 45, 61", "the facts of an MBR disk begin with its signature",
     [](World& w) { begins_with(w.disk(), CLUSPROP_SYNTAX_DISK_SIGNATURE, dword(4096)); }},
    {"3.1.4.3.1.38, 45, 61", "the facts of a GPT disk begin with its GUID",
     [](World& w) { begins_with(gpt_disk(w), CLUSPROP_SYNTAX_DISK_GUID, sz(kGuid)); }},
    {"3.1.4.3.1.38", "they have the number of the disk",
     [](World& w) {
       EXPECT_EQ(value_of(told(w.open_resource("Cluster Disk 2"), kInfo), CLUSPROP_SYNTAX_DISK_NUMBER), dword(2));
     }},
    {"3.1.4.3.1.45", "the extended facts have the size of the disk, which holds its volume",
     [](World& w) {
       const auto size = as<std::uint64_t>(value_of(told(w.disk(), kInfoEx), CLUSPROP_SYNTAX_DISK_SIZE));
       EXPECT_GT(size, std::uint64_t{partition_ex(w.disk()).TotalSizeInBytes.QuadPart});
     }},
    {"3.1.4.3.1.61", "the third form has one value for the partition",
     [](World& w) { EXPECT_NE(value_of(told(w.disk(), kInfoEx2), CLUSPROP_SYNTAX_PARTITION_INFO_EX2), ""); }},
    {"3.1.4.3.1.42, 61", "only storage has the third form of the facts, and a maintenance mode",
     [](World& w) {
       const HRESOURCE app = w.resource();
       EXPECT_EQ(sent(app, kInfoEx2).error, kNoFunction);
       EXPECT_EQ(sent(app, CLUSCTL_RESOURCE_QUERY_MAINTENANCE_MODE).error, kNoFunction);
     }},
    {"2.2.3.9", "a partition with NTFS is usable, also as a shared volume",
     [](World& w) {
       const DWORD usable = CLUSPROP_PIFLAG_USABLE | CLUSPROP_PIFLAG_USABLE_FOR_CSV;
       EXPECT_EQ(narrow(partition(w.disk()).szFileSystem), "NTFS");
       EXPECT_EQ(partition(w.disk()).dwFlags & usable, usable);
     }},
    {"2.2.3.9", "a partition is sticky if it has a drive letter",
     [](World& w) {
       EXPECT_EQ(partition(w.disk()).dwFlags & CLUSPROP_PIFLAG_STICKY, 0U);
       EXPECT_NE(partition(with_letter(w)).dwFlags & CLUSPROP_PIFLAG_STICKY, 0U);
     }},
    {"2.2.3.9, 11", "the device of a partition is its drive letter",
     [](World& w) {
       EXPECT_EQ(narrow(partition(with_letter(w)).szDeviceName), "E:");
       EXPECT_EQ(narrow(partition_ex(w.disk()).szDeviceName), "E:");
     }},
    {"2.2.3.9", "without a letter, the plain form names the device by the numbers of disk and partition",
     [](World& w) { EXPECT_EQ(narrow(partition(w.disk()).szDeviceName), "Disk1Partition1"); }},
    {"2.2.3.11", "without a letter, the extended form names the device by the GUID of its volume",
     [](World& w) {
       const HRESOURCE disk = gpt_disk(w);
       ASSERT_EQ(OnlineClusterResource(disk), kSuccess);
       EXPECT_EQ(narrow(partition_ex(disk).szDeviceName), std::string(R"(\\?\Volume)") + kGuid);
     }},
    {"2.2.3.11", "of an offline disk, the extended form has the path of the partition and nothing of the volume",
     [](World& w) {
       ASSERT_EQ(OfflineClusterResource(with_letter(w)), kSuccess);
       EXPECT_EQ(narrow(partition_ex(w.disk()).szDeviceName), R"(\\?\GLOBALROOT\Device\Harddisk1\Partition1)");
       EXPECT_EQ(narrow(partition_ex(w.disk()).szFileSystem), "");
     }},
    {"3.1.4.3.1.62", "a disk tells its number and the size of its sectors",
     [](World& w) { EXPECT_EQ(told(w.disk(), CLUSCTL_RESOURCE_STORAGE_GET_DISK_NUMBER_INFO), dword(1) + dword(512)); }},
    {"3.1.4.3.1.46", "a sound disk lists no dirty volume",
     [](World& w) { done(w.disk(), CLUSCTL_RESOURCE_STORAGE_GET_DIRTY); }},
    {"3.1.4.3.1.39", "a path on the disk is valid",
     [](World& w) { done(with_letter(w), CLUSCTL_RESOURCE_STORAGE_IS_PATH_VALID, sz("E:\\")); }},
    {"page CLUSCTL_RESOURCE_STORAGE_IS_PATH_VALID", "a path on another disk that is offline is not found as a file",
     [](World& w) {
       ASSERT_EQ(OfflineClusterResource(with_letter(w)), kSuccess);
       EXPECT_EQ(sent(w.open_resource("Cluster Disk 2"), CLUSCTL_RESOURCE_STORAGE_IS_PATH_VALID, sz("E:\\")).error,
                 DWORD{ERROR_FILE_NOT_FOUND});
     }},
    {"page CLUSCTL_RESOURCE_STORAGE_IS_PATH_VALID", "a path that cannot exist is bad",
     [](World& w) {
       EXPECT_EQ(sent(with_letter(w), CLUSCTL_RESOURCE_STORAGE_IS_PATH_VALID, sz("E:\\*")).error,
                 DWORD{ERROR_BAD_PATHNAME});
     }},
    {"3.1.4.3.1.44, 47", "a drive letter that was set is a mount point",
     [](World& w) {
       with_letter(w);
       EXPECT_EQ(mount_points(w), multi_sz({"E:\\"}));
     }},
    {"3.1.4.3.1.44", "a new drive letter replaces the old one",
     [](World& w) {
       with_letter(w);
       with_letter(w, kF);
       EXPECT_EQ(mount_points(w), multi_sz({"F:\\"}));
     }},
    {"3.1.4.3.1.44, 2.2.3.16", "a mask of 0 removes the drive letter",
     [](World& w) {
       with_letter(w);
       with_letter(w, 0);
       EXPECT_EQ(mount_points(w), multi_sz({}));
     }},
    {"2.2.3.16", "the bits above Z are ignored",
     [](World& w) {
       with_letter(w, 0xFC00'0000 | kE);
       EXPECT_EQ(mount_points(w), multi_sz({"E:\\"}));
     }},
    {"3.1.4.3.1.42, 43", "a disk enters and leaves maintenance",
     [](World& w) {
       for (const BOOL on : {TRUE, FALSE}) {
         maintain(w, on);
         EXPECT_EQ(maintenance(w), dword(static_cast<DWORD>(on)));
       }
     }},
    {"3.1.4.3.1.42, 43, 2.2.3.15", "a buffer that holds the extended structure gets it, with the type that was set",
     [](World& w) {
       const std::string mode = bytes_from(CLUS_MAINTENANCE_MODE_INFOEX{
           TRUE, MaintenanceModeTypeUnclusterResource, ClusterResourceOnline, MAINTENANCE_MODE_V2_SIG});
       done(w.disk(), CLUSCTL_RESOURCE_SET_MAINTENANCE_MODE, mode);
       EXPECT_EQ(maintenance(w, sizeof(CLUS_MAINTENANCE_MODE_INFOEX)), mode);
     }},
    {"page CLUSCTL_RESOURCE_SET_MAINTENANCE_MODE", "private data may follow the plain structure",
     [](World& w) {
       done(w.disk(), CLUSCTL_RESOURCE_SET_MAINTENANCE_MODE, dword(TRUE) + "data for the resource DLL");
       EXPECT_EQ(maintenance(w), dword(TRUE));
     }},
    {"3.1.4.3.1.43", "the maintenance mode is stored with the cluster",
     [](World& w) {
       maintain(w, TRUE);
       w.again(World::kQuick);
       EXPECT_EQ(maintenance(w), dword(TRUE));
     }},
    {"page Maintaining Physical Disk Resources", "a disk in maintenance stays online",
     [](World& w) {
       maintain(w, TRUE);
       EXPECT_EQ(GetClusterResourceState(w.disk(), nullptr, nullptr, nullptr, nullptr), ClusterResourceOnline);
     }},
    {"page Maintaining Physical Disk Resources", "maintenance ends when the disk goes to another node",
     [](World& w) {
       maintain(w, TRUE);
       ASSERT_EQ(MoveClusterGroup(w.open_group("Available Storage"), nullptr), kSuccess);
       EXPECT_EQ(maintenance(w), dword(FALSE));
     }},
    {"page Maintaining Physical Disk Resources", "maintenance does not begin again when the disk returns to its group",
     [](World& w) {
       const HGROUP storage = w.open_group("Available Storage"), web = w.group();
       for (const HGROUP each : {storage, web}) ASSERT_EQ(OnlineClusterGroup(each, w.node("N1")), kSuccess);
       maintain(w, TRUE);
       for (const HGROUP each : {web, storage}) {
         ASSERT_EQ(ChangeClusterResourceGroup(w.disk(), each), kSuccess);
         EXPECT_EQ(maintenance(w), dword(FALSE));
       }
     }},
    {"page SetClusterQuorumResource", "a disk that may not run on the node of the core group is no witness",
     [](World& w) {
       ASSERT_EQ(OnlineClusterGroup(w.open_group("Available Storage"), w.node("N2")), kSuccess);
       ASSERT_EQ(OnlineClusterGroup(w.open_group("Cluster Group"), w.node("N1")), kSuccess);
       ASSERT_EQ(RemoveClusterResourceNode(w.disk(), w.node("N1")), kSuccess);
       EXPECT_EQ(SetClusterQuorumResource(w.disk(), nullptr, CLUS_HYBRID_QUORUM),
                 DWORD{ERROR_HOST_NODE_NOT_RESOURCE_OWNER});
       EXPECT_EQ(GetClusterResourceState(w.disk(), nullptr, nullptr, nullptr, nullptr), ClusterResourceOnline);
     }},
};
INSTANTIATE_TEST_SUITE_P(disks, Statements, testing::ValuesIn(kDisks));

constexpr Statement kTypeOfDisks[] = {
    {"3.1.4.3.2.21, 26; page CLUSCTL_RESOURCE_TYPE_STORAGE_GET_AVAILABLE_DISKS",
     "disks that are resources are not available",
     [](World& w) {
       EXPECT_EQ(told(disk_type(w), CLUSCTL_RESOURCE_TYPE_STORAGE_GET_AVAILABLE_DISKS), dword(0));
       EXPECT_EQ(told(disk_type(w), CLUSCTL_RESOURCE_TYPE_STORAGE_GET_AVAILABLE_DISKS_EX), dword(0));
     }},
    {"3.1.4.3.2.21", "a disk without a resource is available",
     [](World& w) {
       delete_disk(w);
       EXPECT_EQ(value_of(told(disk_type(w), CLUSCTL_RESOURCE_TYPE_STORAGE_GET_AVAILABLE_DISKS),
                          CLUSPROP_SYNTAX_DISK_SIGNATURE),
                 dword(4096));
     }},
    {"3.1.4.3.2.26", "the extended list has the extended facts of its partition",
     [](World& w) {
       delete_disk(w);
       const std::string list = told(disk_type(w), CLUSCTL_RESOURCE_TYPE_STORAGE_GET_AVAILABLE_DISKS_EX);
       EXPECT_EQ(value_of(list, CLUSPROP_SYNTAX_PARTITION_INFO_EX).size(), sizeof(CLUS_PARTITION_INFO_EX));
     }},
    {"3.1.4.3.2.25", "the bit of a drive letter is 0 while a partition has it",
     [](World& w) {
       with_letter(w);
       EXPECT_EQ(as<DWORD>(told(disk_type(w), CLUSCTL_RESOURCE_TYPE_STORAGE_GET_DRIVELETTERS)) & (kE | kF), kF);
     }},
    {"3.1.4.3.2.27", "one drive letter is changed into another",
     [](World& w) {
       with_letter(w);
       done(disk_type(w), CLUSCTL_RESOURCE_TYPE_STORAGE_REMAP_DRIVELETTER, dword(kE) + dword(kF));
       EXPECT_EQ(mount_points(w), multi_sz({"F:\\"}));
     }},
    {"3.1.4.3.2.27", "that takes full access, though the code has no modify bit",
     [](World& w) {
       with_letter(w);
       EXPECT_EQ(sent(Type{w.reader(), "Physical Disk"}, CLUSCTL_RESOURCE_TYPE_STORAGE_REMAP_DRIVELETTER,
                      dword(kE) + dword(kF))
                     .error,
                 DWORD{ERROR_ACCESS_DENIED});
     }},
    {"3.1.4.3.2.28", "a path tells the id of its disk",
     [](World& w) {
       with_letter(w);
       EXPECT_EQ(told(disk_type(w), CLUSCTL_RESOURCE_TYPE_STORAGE_GET_DISKID, sz("E:\\a")).substr(0, 8), mbr_id(4096));
     }},
    {"3.1.4.3.2.28", "a path on no disk is not found",
     [](World& w) {
       EXPECT_EQ(sent(disk_type(w), CLUSCTL_RESOURCE_TYPE_STORAGE_GET_DISKID, sz("E:\\a")).error,
                 DWORD{ERROR_PATH_NOT_FOUND});
     }},
    {"3.1.4.3.2.29", "an available disk can be put under the cluster's control",
     [](World& w) {
       delete_disk(w);
       done(disk_type(w), CLUSCTL_RESOURCE_TYPE_STORAGE_IS_CLUSTERABLE, mbr_id(4096));
     }},
    {"page CLUSCTL_RESOURCE_TYPE_STORAGE_IS_CLUSTERABLE", "the disk is named as GET_DISKID returns it",
     [](World& w) {
       ASSERT_NE(gpt_disk(w), nullptr);
       const std::string id =
           told(disk_type(w), CLUSCTL_RESOURCE_TYPE_STORAGE_GET_DISKID, sz(std::string(R"(\\?\Volume)") + kGuid));
       done(disk_type(w), CLUSCTL_RESOURCE_TYPE_STORAGE_IS_CLUSTERABLE, id);
     }},
    {"3.1.4.3.2.29", "any other disk is the wrong one",
     [](World& w) {
       EXPECT_EQ(sent(disk_type(w), CLUSCTL_RESOURCE_TYPE_STORAGE_IS_CLUSTERABLE, mbr_id(1)).error, 34U);
     }},
    {"3.1.4.3.2.30", "a disk without restrictions may be released, also if it is a resource",
     [](World& w) { done(disk_type(w), CLUSCTL_RESOURCE_TYPE_STORAGE_REMOVE_VM_OWNERSHIP, mbr_id(4096)); }},
};
INSTANTIATE_TEST_SUITE_P(type_of_disks, Statements, testing::ValuesIn(kTypeOfDisks));

}  // namespace
}  // namespace clus::test::controls
