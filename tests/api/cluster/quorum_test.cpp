// The quorum of a cluster as programs meet it: the witness, and a cluster that has none.
#include "engine/faults.hpp"
#include "../notify_fixture.hpp"
#include "../running_fixture.hpp"

namespace clus::test {
namespace {

struct Choice {
  DWORD error, kind;
  std::string resource, path;
  bool operator==(const Choice&) const = default;
};

class QuorumResource : public RunningTest {
 protected:
  void SetUp() override {
    make();
    group_ = new_group("Storage");
    disk_ = new_resource(group_, "Disk", "Physical Disk");
    ASSERT_EQ(OnlineClusterGroup(group_.get(), nullptr), kSuccess);
    give_letter(disk_, 'Q');
  }

  // Only a known disk has a partition.
  static void give_letter(const Resource& disk, char letter) {
    const Key key(GetClusterResourceKey(disk.get(), KEY_ALL_ACCESS));
    HKEY parameters = nullptr;
    ASSERT_EQ(ClusterRegCreateKey(key.get(), wide("Parameters").c_str(), 0, KEY_ALL_ACCESS, nullptr, &parameters, nullptr), LONG{0});
    set_number(parameters, "DiskSignature", 1 + static_cast<DWORD>(letter));
    CLUS_STORAGE_SET_DRIVELETTER drive = {1, letter ? DWORD{1} << (letter - 'A') : 0};
    EXPECT_EQ(ClusterResourceControl(disk.get(), nullptr, CLUSCTL_RESOURCE_STORAGE_SET_DRIVELETTER, &drive, sizeof drive, nullptr, 0, nullptr),
              kSuccess);
  }

  static Choice quorum_of(const Cluster& cluster) {
    WCHAR name[64] = {}, path[64] = {};
    DWORD name_size = 64, path_size = 64, kind = 77;
    const DWORD error = GetClusterQuorumResource(cluster.get(), name, &name_size, path, &path_size, &kind);
    if (error != kSuccess) return {error, kind, {}, {}};
    EXPECT_EQ(name_size, narrow(name).size());
    EXPECT_EQ(path_size, narrow(path).size());
    return {error, kind, narrow(name), narrow(path)};
  }
  DWORD choose(const Resource& resource, DWORD kind, LPCWSTR path = nullptr) {
    return SetClusterQuorumResource(resource.get(), path, kind);
  }

  Group group_;
  Resource disk_;
};

TEST_F(QuorumResource, is_none_at_first) {
  SetLastError(kUntouched);
  EXPECT_EQ(quorum_of(cluster_), (Choice{kSuccess, CLUS_NODE_MAJORITY_QUORUM, "", ""}));
  EXPECT_EQ(GetLastError(), kUntouched);
}

TEST_F(QuorumResource, is_what_was_chosen_and_moves_to_the_core_group) {
  const Port port = port_on(cluster_, {{CLUSTER_OBJECT_TYPE_QUORUM, CLUSTER_CHANGE_QUORUM_STATE_V2}});
  SetLastError(kUntouched);
  EXPECT_EQ(SetClusterQuorumResourceEx(disk_.get(), wide("Q:\\MSCS\\").c_str(), CLUS_HYBRID_QUORUM, wide("a tie").c_str()), kSuccess);
  EXPECT_EQ(GetLastError(), kUntouched);
  EXPECT_NE(log_text().find("SetClusterQuorumResourceEx: reason: a tie"), std::string::npos);
  EXPECT_EQ(quorum_of(cluster_), (Choice{kSuccess, CLUS_HYBRID_QUORUM, "Disk", "Q:\\MSCS\\"}));
  EXPECT_EQ(group_of(disk_), "Cluster Group");
  EXPECT_TRUE(wait_until([&] { return state(disk_) == ClusterResourceOnline; }));
  EXPECT_EQ(next_v2(port).type, DWORD{CLUSTER_OBJECT_TYPE_QUORUM});

  EXPECT_EQ(choose(disk_, CLUS_HYBRID_QUORUM), kSuccess);
  EXPECT_EQ(quorum_of(cluster_), (Choice{kSuccess, CLUS_HYBRID_QUORUM, "Disk", "Q:\\MSCS\\"})) << "the path stays";
  EXPECT_EQ(choose(disk_, CLUS_LEGACY_QUORUM, wide("").c_str()), kSuccess);
  EXPECT_EQ(quorum_of(cluster_).kind, DWORD{CLUS_LEGACY_QUORUM});
  EXPECT_EQ(choose(disk_, CLUS_NODE_MAJORITY_QUORUM), kSuccess);
  EXPECT_EQ(quorum_of(cluster_), (Choice{kSuccess, CLUS_NODE_MAJORITY_QUORUM, "", ""}));
}

TEST_F(QuorumResource, is_not_deleted_while_it_is_one) {
  ASSERT_EQ(choose(disk_, CLUS_HYBRID_QUORUM), kSuccess);
  EXPECT_EQ(DeleteClusterResource(disk_.get()), DWORD{ERROR_QUORUM_RESOURCE});
  EXPECT_EQ(ChangeClusterResourceGroup(disk_.get(), group_.get()), DWORD{ERROR_QUORUM_RESOURCE});
  ASSERT_EQ(choose(disk_, CLUS_NODE_MAJORITY_QUORUM), kSuccess);
  ASSERT_EQ(OfflineClusterResource(disk_.get()), kSuccess);
  EXPECT_EQ(DeleteClusterResource(disk_.get()), kSuccess);
}

TEST_F(QuorumResource, that_decides_alone_is_not_taken_offline_nor_from_a_node) {
  const Node second = node("N2");
  ASSERT_EQ(choose(disk_, CLUS_LEGACY_QUORUM), kSuccess);
  EXPECT_EQ(OfflineClusterResource(disk_.get()), DWORD{ERROR_INVALID_OPERATION_ON_QUORUM});
  EXPECT_EQ(OfflineClusterResourceEx(disk_.get(), CLUSAPI_RESOURCE_OFFLINE_DO_NOT_UPDATE_PERSISTENT_STATE, nullptr, 0),
            DWORD{ERROR_INVALID_OPERATION_ON_QUORUM});
  EXPECT_EQ(RemoveClusterResourceNode(disk_.get(), second.get()), DWORD{ERROR_INVALID_OPERATION_ON_QUORUM});
  EXPECT_EQ(state(disk_), ClusterResourceOnline);
  ASSERT_EQ(choose(disk_, CLUS_NODE_MAJORITY_QUORUM), kSuccess);
  EXPECT_EQ(RemoveClusterResourceNode(disk_.get(), second.get()), kSuccess);
}

TEST_F(QuorumResource, neither_needs_nor_is_needed) {
  ASSERT_EQ(choose(disk_, CLUS_HYBRID_QUORUM), kSuccess);
  const Group core(OpenClusterGroup(cluster_.get(), wide("Cluster Group").c_str()));
  const Resource other = new_resource(core, "Other");
  EXPECT_EQ(AddClusterResourceDependency(disk_.get(), other.get()), DWORD{ERROR_DEPENDENCY_NOT_ALLOWED});
  EXPECT_EQ(AddClusterResourceDependency(other.get(), disk_.get()), DWORD{ERROR_DEPENDENCY_NOT_ALLOWED});
  EXPECT_EQ(SetClusterResourceDependencyExpression(other.get(), wide("[Disk]").c_str()), DWORD{ERROR_DEPENDENCY_NOT_ALLOWED});
  EXPECT_FALSE(CanResourceBeDependent(other.get(), disk_.get()));
  EXPECT_EQ(GetLastError(), DWORD{ERROR_DEPENDENCY_NOT_ALLOWED});
}

TEST_F(QuorumResource, has_a_default_path_on_a_disk) {
  ASSERT_EQ(choose(disk_, CLUS_HYBRID_QUORUM), kSuccess);
  EXPECT_EQ(quorum_of(cluster_).path, "Q:\\MSCS\\");
  ASSERT_EQ(choose(disk_, CLUS_HYBRID_QUORUM, wide("Q:").c_str()), kSuccess);
  EXPECT_EQ(quorum_of(cluster_).path, "Q:\\MSCS\\");
  ASSERT_EQ(choose(disk_, CLUS_HYBRID_QUORUM, wide("Elsewhere").c_str()), kSuccess);
  EXPECT_EQ(quorum_of(cluster_).path, "Q:\\Elsewhere");
  const Resource share = new_resource(group_, "Share", "File Share Witness");
  ASSERT_EQ(OnlineClusterResource(share.get()), kSuccess);
  ASSERT_EQ(choose(share, CLUS_HYBRID_QUORUM), kSuccess);
  EXPECT_EQ(quorum_of(cluster_), (Choice{kSuccess, CLUS_HYBRID_QUORUM, "Share", ""}));
}

TEST_F(QuorumResource, has_its_path_on_its_own_disk) {
  const Resource other = new_resource(group_, "Other Disk", "Physical Disk"), bare = new_resource(group_, "Bare Disk", "Physical Disk");
  give_letter(other, 'R');
  ASSERT_EQ(OnlineClusterGroup(group_.get(), nullptr), kSuccess);
  for (const char* path : {"R:\\MSCS\\", "r:", "Z:\\MSCS", "C:\\MSCS\\", "\\\\?\\Volume{00000000-0000-0000-0000-000000000000}\\MSCS\\", "\\\\server\\share"})
    EXPECT_EQ(choose(disk_, CLUS_HYBRID_QUORUM, wide(path).c_str()), DWORD{ERROR_PATH_NOT_FOUND}) << path;
  EXPECT_EQ(choose(bare, CLUS_HYBRID_QUORUM, wide("S:\\").c_str()), DWORD{ERROR_PATH_NOT_FOUND}) << "it has no drive";
  EXPECT_EQ(quorum_of(cluster_), (Choice{kSuccess, CLUS_NODE_MAJORITY_QUORUM, "", ""})) << "nothing was chosen";
  EXPECT_EQ(group_of(disk_), "Storage");
  EXPECT_EQ(choose(disk_, CLUS_HYBRID_QUORUM, wide("q:\\Votes\\").c_str()), kSuccess);
}

TEST_F(QuorumResource, keeps_its_path_on_its_disk_when_the_drive_or_the_disk_changes) {
  const Resource other = new_resource(group_, "Other Disk", "Physical Disk");
  give_letter(other, 'R');
  ASSERT_EQ(OnlineClusterGroup(group_.get(), nullptr), kSuccess);
  ASSERT_EQ(choose(disk_, CLUS_HYBRID_QUORUM, wide("Q:\\Votes\\").c_str()), kSuccess);
  give_letter(disk_, 'T');
  EXPECT_EQ(quorum_of(cluster_).path, "T:\\Votes\\");
  ASSERT_EQ(choose(other, CLUS_HYBRID_QUORUM), kSuccess);
  EXPECT_EQ(quorum_of(cluster_).path, "R:\\Votes\\") << "the previous path, on the new disk";
  give_letter(other, 0);
  EXPECT_EQ(quorum_of(cluster_).path, "\\\\?\\Volume{00000001-0000-0000-0000-000000100000}\\Votes\\");
  give_letter(other, 'S');
  EXPECT_EQ(quorum_of(cluster_).path, "S:\\Votes\\");
}

TEST_F(QuorumResource, takes_a_path_in_any_spelling) {
  for (const char* path : {"Votes\\A", "/Votes/A", "Q:/Votes/A", "\\\\?\\Q:\\Votes\\A"}) {
    ASSERT_EQ(choose(disk_, CLUS_HYBRID_QUORUM, wide("Q:\\").c_str()), kSuccess);
    ASSERT_EQ(choose(disk_, CLUS_HYBRID_QUORUM, wide(path).c_str()), kSuccess) << path;
    EXPECT_EQ(quorum_of(cluster_).path, "Q:\\Votes\\A") << path;
  }
  for (const char* path : {"\\\\", "\\\\?\\", "//server/share", "Q:Votes"})
    EXPECT_EQ(choose(disk_, CLUS_HYBRID_QUORUM, wide(path).c_str()), DWORD{ERROR_PATH_NOT_FOUND}) << path;
}

TEST_F(QuorumResource, on_an_unknown_disk_has_only_a_folder) {
  const Resource bare = new_resource(group_, "Bare Disk", "Physical Disk");
  ASSERT_EQ(OnlineClusterResource(bare.get()), kSuccess);
  ASSERT_EQ(choose(bare, CLUS_HYBRID_QUORUM), kSuccess);
  EXPECT_EQ(quorum_of(cluster_).path, "\\MSCS\\");
}

TEST_F(QuorumResource, that_cannot_be_is_refused) {
  const Resource plain = new_resource(group_, "Service"), other = new_resource(group_, "Share", "File Share Witness");
  ASSERT_EQ(OnlineClusterResource(plain.get()), kSuccess);
  EXPECT_EQ(choose(plain, CLUS_HYBRID_QUORUM), DWORD{ERROR_NOT_QUORUM_CAPABLE});
  EXPECT_EQ(choose(other, CLUS_HYBRID_QUORUM), DWORD{ERROR_RESOURCE_NOT_ONLINE});
  EXPECT_EQ(choose(disk_, CLUS_NODE_MAJORITY_QUORUM), DWORD{ERROR_INVALID_PARAMETER}) << "it is not the present one";
  ASSERT_EQ(AddClusterResourceDependency(plain.get(), disk_.get()), kSuccess);
  EXPECT_EQ(choose(disk_, CLUS_HYBRID_QUORUM), DWORD{ERROR_DEPENDENCY_NOT_ALLOWED});
  const WCHAR odd[] = {0xD800, 0};
  EXPECT_EQ(choose(disk_, CLUS_HYBRID_QUORUM, odd), DWORD{ERROR_INVALID_NAME});
  EXPECT_EQ(quorum_of(cluster_).resource, "");
}

TEST_F(QuorumResource, bad_handles_and_handles_for_reading_are_refused) {
  DWORD granted = 0;
  const Resource reading(OpenClusterResourceEx(cluster_.get(), wide("Disk").c_str(), GENERIC_READ, &granted));
  EXPECT_EQ(choose(reading, CLUS_HYBRID_QUORUM), DWORD{ERROR_ACCESS_DENIED});
  EXPECT_EQ(SetClusterQuorumResource(nullptr, nullptr, 0), DWORD{ERROR_INVALID_HANDLE});
  EXPECT_EQ(SetClusterQuorumResource(reinterpret_cast<HRESOURCE>(group_.get()), nullptr, 0), DWORD{ERROR_INVALID_HANDLE});
  WCHAR text[8];
  DWORD size = 8, kind = 0;
  EXPECT_EQ(GetClusterQuorumResource(nullptr, text, &size, text, &size, &kind), DWORD{ERROR_INVALID_HANDLE});
  Resource deleted = new_resource(group_, "Gone", "Physical Disk");
  ASSERT_EQ(DeleteClusterResource(deleted.get()), kSuccess);
  EXPECT_EQ(choose(deleted, CLUS_HYBRID_QUORUM), DWORD{ERROR_RESOURCE_NOT_AVAILABLE});
}

TEST_F(QuorumResource, stores_both_lengths_when_one_buffer_is_too_small) {
  ASSERT_EQ(choose(disk_, CLUS_HYBRID_QUORUM, wide("Q:\\").c_str()), kSuccess);
  WCHAR name[8] = {'x', 0}, path[8] = {'y', 0};
  for (const auto& [name_room, path_room] : {std::pair(8u, 3u), std::pair(4u, 8u), std::pair(0u, 0u)}) {
    DWORD name_size = name_room, path_size = path_room, kind = 0;
    EXPECT_EQ(GetClusterQuorumResource(cluster_.get(), name, &name_size, path, &path_size, &kind), DWORD{ERROR_MORE_DATA});
    EXPECT_EQ(name_size, 4u);
    EXPECT_EQ(path_size, 3u);
    EXPECT_EQ(narrow(name), "x");
    EXPECT_EQ(narrow(path), "y");
  }
  DWORD size = 8, kind = 0;
  EXPECT_EQ(GetClusterQuorumResource(cluster_.get(), nullptr, &size, path, &size, &kind), DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(GetClusterQuorumResource(cluster_.get(), name, nullptr, path, &size, &kind), DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(GetClusterQuorumResource(cluster_.get(), name, &size, nullptr, &size, &kind), DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(GetClusterQuorumResource(cluster_.get(), name, &size, path, nullptr, &kind), DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(GetClusterQuorumResource(cluster_.get(), name, &size, path, &size, nullptr), DWORD{ERROR_INVALID_PARAMETER});
}

TEST_F(QuorumResource, stands_in_the_registry) {
  ASSERT_EQ(choose(disk_, CLUS_HYBRID_QUORUM), kSuccess);
  const Key root(GetClusterKey(cluster_.get(), KEY_READ));
  HKEY opened = nullptr;
  ASSERT_EQ(ClusterRegOpenKey(root.get(), wide("Quorum").c_str(), KEY_READ, &opened), LONG{0});
  const Key key(opened);
  DWORD kind = 0, size = sizeof kind;
  EXPECT_EQ(ClusterRegQueryValue(key.get(), wide("Type").c_str(), nullptr, reinterpret_cast<BYTE*>(&kind), &size), LONG{0});
  EXPECT_EQ(kind, DWORD{CLUS_HYBRID_QUORUM});
}

TEST_F(QuorumResource, is_what_its_key_says) {
  ASSERT_EQ(choose(disk_, CLUS_HYBRID_QUORUM, wide("Q:").c_str()), kSuccess);
  const Key root(GetClusterKey(cluster_.get(), KEY_ALL_ACCESS));
  HKEY opened = nullptr;
  ASSERT_EQ(ClusterRegOpenKey(root.get(), wide("Quorum").c_str(), KEY_ALL_ACCESS, &opened), LONG{0});
  const Key key(opened);
  ASSERT_EQ(ClusterRegDeleteValue(key.get(), wide("Resource").c_str()), LONG{0});
  EXPECT_EQ(quorum_of(cluster_), (Choice{kSuccess, CLUS_NODE_MAJORITY_QUORUM, "", ""}));
  EXPECT_EQ(OfflineClusterResource(disk_.get()), kSuccess) << "it is one like all others";
}

// ---- loss -----------------------------------------------------------------------------------------------------------

class QuorumLoss : public QuorumResource {
 protected:
  static Result<engine::Faults> faults() { return engine::Faults::open(config::system_environment(), "C1"); }

  void fail_the_only_vote_for(DWORD delay_ms) {
    set_number(GetClusterKey(cluster_.get(), KEY_ALL_ACCESS), "DynamicQuorum", 0);
    ASSERT_EQ(choose(disk_, CLUS_LEGACY_QUORUM), kSuccess);
    set(disk_, "RestartDelay", delay_ms);
    ASSERT_EQ(FailClusterResource(disk_.get()), kSuccess);
  }
};

TEST_F(QuorumLoss, makes_every_call_fail_and_no_handle_useless) {
  const Node first = node("N1");
  const Key root(GetClusterKey(cluster_.get(), KEY_ALL_ACCESS));
  ASSERT_TRUE(faults()->cut_quorum());
  SetLastError(0);
  EXPECT_EQ(state(group_), ClusterGroupStateUnknown);
  EXPECT_EQ(GetLastError(), DWORD{RPC_S_SERVER_UNAVAILABLE});
  EXPECT_EQ(GetClusterNodeState(first.get()), ClusterNodeStateUnknown);
  EXPECT_EQ(quorum_of(cluster_).error, DWORD{RPC_S_SERVER_UNAVAILABLE});
  EXPECT_EQ(MoveClusterGroup(group_.get(), nullptr), DWORD{RPC_S_SERVER_UNAVAILABLE});
  EXPECT_EQ(CreateClusterGroup(cluster_.get(), wide("G").c_str()), nullptr);
  EXPECT_EQ(GetLastError(), DWORD{RPC_S_SERVER_UNAVAILABLE});
  HKEY made = nullptr;
  EXPECT_EQ(ClusterRegCreateKey(root.get(), wide("K").c_str(), 0, KEY_ALL_ACCESS, nullptr, &made, nullptr), LONG{RPC_S_SERVER_UNAVAILABLE});
  EXPECT_EQ(open("C1"), nullptr);
  EXPECT_EQ(GetLastError(), DWORD{RPC_S_SERVER_UNAVAILABLE});
  EXPECT_EQ(OpenCluster(nullptr), nullptr);
  EXPECT_EQ(GetLastError(), DWORD{EPT_S_NOT_REGISTERED});
  EXPECT_EQ(computer_state("N1"), DWORD{ClusterStateNotRunning});
  EXPECT_EQ(computer_state("Stranger"), DWORD{ClusterStateNotConfigured});

  ASSERT_TRUE(faults()->restore_quorum());
  EXPECT_EQ(GetClusterNodeState(first.get()), ClusterNodeUp);
  EXPECT_EQ(computer_state("N1"), DWORD{ClusterStateRunning});
  EXPECT_TRUE(wait_until([&] { return state(group_) == ClusterGroupOnline; })) << "as it was meant to be";
}

TEST_F(QuorumLoss, refuses_changes_of_the_cluster_itself) {
  const Node first = node("N1");
  ASSERT_TRUE(faults()->cut_quorum());
  EXPECT_EQ(SetClusterName(cluster_.get(), wide("C2").c_str()), DWORD{RPC_S_SERVER_UNAVAILABLE});
  EXPECT_EQ(EvictClusterNode(first.get()), DWORD{RPC_S_SERVER_UNAVAILABLE});
  ASSERT_TRUE(faults()->restore_quorum());
  EXPECT_NE(open("C1"), nullptr);
}

TEST_F(QuorumLoss, comes_with_a_witness_that_fails) {
  fail_the_only_vote_for(170000);
  EXPECT_EQ(quorum_of(cluster_).error, DWORD{RPC_S_SERVER_UNAVAILABLE}) << "all nodes are up, and it alone decides";
}

TEST_F(QuorumLoss, goes_when_the_witness_is_back) {
  fail_the_only_vote_for(600);
  EXPECT_TRUE(wait_until([&] { return state(disk_) == ClusterResourceOnline; })) << "restarted as it is meant to be";
  EXPECT_EQ(state_of(cluster_, "N1"), ClusterNodeUp);
}

// However the weights are written.
TEST_F(QuorumLoss, comes_with_the_only_node_that_has_a_weight) {
  set_number(GetClusterNodeKey(node("N1").get(), KEY_ALL_ACCESS), "NodeWeight", 0);
  const Key root(GetClusterKey(cluster_.get(), KEY_ALL_ACCESS));
  HREGBATCH batch = nullptr;
  const DWORD none = 0;
  ASSERT_EQ(ClusterRegCreateBatch(root.get(), &batch), LONG{0});
  ASSERT_EQ(ClusterRegBatchAddCommand(batch, CLUSREG_CREATE_KEY, wide("Nodes\\2").c_str(), 0, nullptr, 0), LONG{0});
  ASSERT_EQ(ClusterRegBatchAddCommand(batch, CLUSREG_SET_VALUE, wide("NodeWeight").c_str(), REG_DWORD, &none, sizeof none), LONG{0});
  ASSERT_EQ(ClusterRegCloseBatch(batch, TRUE, nullptr), LONG{0});
  ASSERT_TRUE(faults()->lose("N3"));
  EXPECT_EQ(quorum_of(cluster_).error, DWORD{RPC_S_SERVER_UNAVAILABLE});
  ASSERT_TRUE(faults()->bring_back("N3"));
  ASSERT_TRUE(faults()->lose("N1"));
  ASSERT_TRUE(faults()->lose("N2"));
  EXPECT_EQ(state_of(cluster_, "N3"), ClusterNodeUp);
}

TEST_F(QuorumLoss, is_told_to_those_who_watch) {
  const Port port = port_on(cluster_, CLUSTER_CHANGE_CLUSTER_STATE | CLUSTER_CHANGE_CLUSTER_RECONNECT, 7);
  ASSERT_TRUE(faults()->cut_quorum());
  EXPECT_EQ(next(port), (Told{ERROR_SUCCESS, 7, CLUSTER_CHANGE_CLUSTER_STATE, "C1"}));
  ASSERT_TRUE(faults()->restore_quorum());
  EXPECT_EQ(next(port), (Told{ERROR_SUCCESS, 7, CLUSTER_CHANGE_CLUSTER_RECONNECT, "C1"}));
  EXPECT_EQ(next(port), kNothing);
}

TEST_F(QuorumLoss, does_not_come_as_long_as_a_witness_breaks_the_tie) {
  ASSERT_EQ(choose(disk_, CLUS_HYBRID_QUORUM), kSuccess);
  ASSERT_TRUE(faults()->lose("N1"));
  ASSERT_TRUE(faults()->lose("N2"));
  EXPECT_EQ(state_of(cluster_, "N3"), ClusterNodeUp);
  EXPECT_TRUE(wait_until([&] { return owner(group_) == "N3" && state(disk_) == ClusterResourceOnline; }));
}

TEST_F(QuorumLoss, does_not_come_when_dead_nodes_are_evicted) {
  ASSERT_TRUE(faults()->lose("N3"));
  ASSERT_TRUE(faults()->lose("N2"));
  EXPECT_EQ(EvictClusterNode(node("N1").get()), DWORD{ERROR_CLUSTER_EVICT_INVALID_REQUEST});
  EXPECT_EQ(EvictClusterNode(node("N2").get()), kSuccess);
  EXPECT_EQ(EvictClusterNode(node("N3").get()), kSuccess);
  EXPECT_EQ(state_of(cluster_, "N1"), ClusterNodeUp);
  EXPECT_EQ(EvictClusterNode(node("N1").get()), DWORD{ERROR_CLUSTER_EVICT_INVALID_REQUEST}) << "the last one";
}

}  // namespace
}  // namespace clus::test
