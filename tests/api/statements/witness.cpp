// The quorum resource: how it is chosen, and what is told of it.
#include "resource_fixture.hpp"

namespace clus::test::of_resources {
namespace {

constexpr char kFirstVolume[] = "\\\\?\\Volume{00001000-0000-0000-0000-000000100000}";  // of Cluster Disk 1

struct ToldQuorum {
  std::string resource, path;
  DWORD kind;
};

ToldQuorum quorum_of(World& world) {
  WCHAR name[64] = {}, path[128] = {};
  DWORD name_cch = 64, path_cch = 128, kind = 77;
  EXPECT_EQ(GetClusterQuorumResource(world.reader(), name, &name_cch, path, &path_cch, &kind), kSuccess);
  return {narrow(name), narrow(path), kind};
}

DWORD choose(HRESOURCE resource, const std::string& path, DWORD kind = CLUS_HYBRID_QUORUM) {
  return SetClusterQuorumResource(resource, wide(path).c_str(), kind);
}

// Returns the disk, which has the drive letter now.
HRESOURCE with_letter(HRESOURCE disk, char letter = 'Q') {
  const CLUS_STORAGE_SET_DRIVELETTER drive = {1, DWORD{1} << (letter - 'A')};
  EXPECT_EQ(World::control(disk, CLUSCTL_RESOURCE_STORAGE_SET_DRIVELETTER, bytes_from(drive)), kSuccess);
  return disk;
}

// Returns a resource that is online and is called as its type.
HRESOURCE running(World& world, const char* type) {
  const HRESOURCE resource = world.resource(world.open_group("Cluster Group"), type, type);
  EXPECT_EQ(OnlineClusterResource(resource), kSuccess);
  return resource;
}

bool is_core(HRESOURCE resource) {
  return (as<DWORD>(answer_of(resource, CLUSCTL_RESOURCE_GET_FLAGS)) & CLUS_FLAG_CORE) != 0;
}

constexpr Statement kWitness[] = {
    {"3.1.4.2.6", "a majority of nodes is told as 0, without a name and a path",
     [](World& world) {
       const ToldQuorum told = quorum_of(world);
       EXPECT_EQ(told.kind, 0U);
       EXPECT_EQ(told.resource + told.path, "");
     }},
    {"3.1.4.2.6", "a disk witness is told as 0x400, with its name",
     [](World& world) {
       world.witness();
       EXPECT_EQ(quorum_of(world).kind, 0x400U);
       EXPECT_EQ(quorum_of(world).resource, "Cluster Disk 1");
     }},
    {"3.1.4.2.6", "the path on a disk without a drive letter begins with its volume",
     [](World& world) {
       world.witness();
       EXPECT_EQ(quorum_of(world).path, kFirstVolume + std::string("\\MSCS\\"));
     }},
    {"3.1.4.2.6", "a file share or cloud witness is told as 0x400, with its name and never with a path",
     [](World& world) {
       for (const char* type : {"File Share Witness", "Cloud Witness"}) {
         ASSERT_EQ(choose(running(world, type), "\\\\server\\share"), kSuccess);
         const ToldQuorum told = quorum_of(world);
         EXPECT_EQ(told.kind, 0x400U);
         EXPECT_EQ(told.resource, type);
         EXPECT_EQ(told.path, "");
       }
     }},
    {"3.1.4.2.6", "a disk that decides alone is told by another number, with its name and path",
     [](World& world) {
       ASSERT_EQ(choose(with_letter(world.disk()), "", CLUS_LEGACY_QUORUM), kSuccess);
       const ToldQuorum told = quorum_of(world);
       EXPECT_EQ(told.kind, DWORD{CLUS_LEGACY_QUORUM});
       EXPECT_EQ(told.resource, "Cluster Disk 1");
       EXPECT_EQ(told.path, "Q:\\MSCS\\");
     }},
    {"page GetClusterQuorumResource", "the name is the one that the resource has now",
     [](World& world) {
       ASSERT_EQ(SetClusterResourceName(world.witness(), wide("Votes").c_str()), kSuccess);
       EXPECT_EQ(quorum_of(world).resource, "Votes");
     }},
    {"page GetClusterQuorumResource", "both counts are told without the null",
     [](World& world) {
       ASSERT_EQ(choose(with_letter(world.disk()), "Q:\\A"), kSuccess);
       WCHAR name[15], path[5];
       DWORD name_cch = 15, path_cch = 5, kind = 0;
       ASSERT_EQ(GetClusterQuorumResource(world.cluster(), name, &name_cch, path, &path_cch, &kind), kSuccess);
       EXPECT_EQ(name_cch, 14U);
       EXPECT_EQ(path_cch, 4U);
     }},

    // ---- the path ----
    {"3.1.4.2.7", "no path means the default folder on the default partition",
     [](World& world) {
       with_letter(world.disk());
       world.witness();
       EXPECT_EQ(quorum_of(world).path, "Q:\\MSCS\\");
     }},
    {"3.1.4.2.7", "a drive alone, or a volume, means the default folder there",
     [](World& world) {
       ASSERT_EQ(choose(with_letter(world.disk()), "Q:"), kSuccess);
       EXPECT_EQ(quorum_of(world).path, "Q:\\MSCS\\");
       ASSERT_EQ(choose(world.disk(), kFirstVolume), kSuccess);
       EXPECT_EQ(quorum_of(world).path, kFirstVolume + std::string("\\MSCS\\"));
     }},
    {"3.1.4.2.7", "a full path is used as it is",
     [](World& world) {
       ASSERT_EQ(choose(with_letter(world.disk()), "Q:\\Votes\\Here"), kSuccess);
       EXPECT_EQ(quorum_of(world).path, "Q:\\Votes\\Here");
     }},
    {"page SetClusterQuorumResource", "a drive letter must be that of a partition of the disk",
     [](World& world) {
       with_letter(world.open_resource("Cluster Disk 2"), 'R');
       EXPECT_EQ(choose(with_letter(world.disk()), "R:\\Votes"), DWORD{ERROR_PATH_NOT_FOUND});
       EXPECT_EQ(quorum_of(world).resource, "");
     }},
    {"page SetClusterQuorumResource", "a folder without a drive lies on the default partition",
     [](World& world) {
       ASSERT_EQ(choose(with_letter(world.disk()), "\\Votes"), kSuccess);
       EXPECT_EQ(quorum_of(world).path, "Q:\\Votes");
     }},
    {"page SetClusterQuorumResource", "the default folder is the former one, if there was one",
     [](World& world) {
       ASSERT_EQ(choose(world.disk(), kFirstVolume + std::string("\\Votes")), kSuccess);
       const HRESOURCE second = with_letter(world.open_resource("Cluster Disk 2"), 'R');
       ASSERT_EQ(SetClusterQuorumResource(second, nullptr, CLUS_HYBRID_QUORUM), kSuccess);
       EXPECT_EQ(quorum_of(world).path, "R:\\Votes");
     }},

    // ---- the kind ----
    {"3.1.4.2.7", "0 leaves the quorum to the nodes, and the path is ignored",
     [](World& world) {
       ASSERT_EQ(choose(world.witness(), "Z:\\" + std::string(2'000, 'x'), 0), kSuccess);
       const ToldQuorum told = quorum_of(world);
       EXPECT_EQ(told.kind, 0U);
       EXPECT_EQ(told.resource + told.path, "");
     }},
    {"3.1.4.2.7", "0 takes the present quorum resource, and no other",
     [](World& world) {
       world.witness();
       EXPECT_NE(choose(world.open_resource("Cluster Disk 2"), "", 0), kSuccess);
       EXPECT_EQ(quorum_of(world).resource, "Cluster Disk 1");
     }},
    {"3.1.4.2.7", "any number but 0 and 0x400 lets the disk decide alone",
     [](World& world) {
       ASSERT_EQ(choose(world.disk(), "", 4'096), kSuccess);
       EXPECT_EQ(quorum_of(world).kind, DWORD{CLUS_LEGACY_QUORUM});
     }},
    {"3.1.4.2.7", "only a resource with CLUS_CHAR_QUORUM can be chosen",
     [](World& world) {
       const HRESOURCE app = world.online();
       EXPECT_EQ(as<DWORD>(answer_of(app, CLUSCTL_RESOURCE_GET_CHARACTERISTICS)) & CLUS_CHAR_QUORUM, 0U);
       EXPECT_EQ(choose(app, ""), DWORD{ERROR_NOT_QUORUM_CAPABLE});
       EXPECT_NE(as<DWORD>(answer_of(world.witness(), CLUSCTL_RESOURCE_GET_CHARACTERISTICS)) & CLUS_CHAR_QUORUM, 0U);
     }},

    // ---- a core resource ----
    {"3.1.4.2.7", "a witness of any kind is a core resource",
     [](World& world) {
       for (const HRESOURCE each :
            {world.disk(), running(world, "File Share Witness"), running(world, "Cloud Witness")}) {
         EXPECT_FALSE(is_core(each));
         ASSERT_EQ(choose(each, ""), kSuccess);
         EXPECT_TRUE(is_core(each));
       }
     }},
    {"3.1.4.2.7", "the former witness is no core resource any more",
     [](World& world) {
       const HRESOURCE first = world.witness(), second = world.open_resource("Cluster Disk 2");
       ASSERT_EQ(choose(second, ""), kSuccess);
       EXPECT_FALSE(is_core(first));
       ASSERT_EQ(choose(second, "", 0), kSuccess);
       EXPECT_FALSE(is_core(second));
     }},
    {"3.1.4.2.7", "the former witness stays online, also when a stop was waiting as it was chosen",
     [](World& world) {
       world.again(R"({"timeouts": {"online_ms": 0, "offline_ms": 0},
                       "scenario": {"resources": {"Slow": {"online_ms": 170000}}}})");
       const HGROUP group = world.group();
       const HRESOURCE share = world.resource(group, "Share", "File Share Witness");
       world.resource(group, "Slow");
       const HGROUP core = world.open_group("Cluster Group");
       ASSERT_EQ(OnlineClusterGroup(core, world.node("N1")), kSuccess);
       ASSERT_EQ(OnlineClusterGroup(group, world.node("N1")), kPending);
       ASSERT_EQ(MoveClusterGroupEx(group, nullptr, CLUSAPI_GROUP_MOVE_QUEUE_ENABLED, nullptr, 0), kPending);
       ASSERT_EQ(OfflineClusterResource(share), kPending);
       ASSERT_EQ(choose(share, ""), kSuccess);
       ASSERT_EQ(choose(share, "", CLUS_NODE_MAJORITY_QUORUM), kSuccess);
       EXPECT_EQ(OnlineClusterResource(world.resource(core, "Other")), kSuccess);
       EXPECT_EQ(state_of(share), ClusterResourceOnline);
     }},
    {"3.1.1.1.1", "a core resource is not deleted, also when it has failed",
     [](World& world) {
       const HRESOURCE disk = world.witness();
       world.set_number(disk, "RestartAction", 0);
       ASSERT_EQ(FailClusterResource(disk), kSuccess);
       EXPECT_NE(DeleteClusterResource(disk), kSuccess);
       EXPECT_EQ(state_of(disk), ClusterResourceFailed);
     }},
};
INSTANTIATE_TEST_SUITE_P(witness, Statements, testing::ValuesIn(kWitness));

}  // namespace
}  // namespace clus::test::of_resources
