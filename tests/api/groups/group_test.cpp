// Groups made, deleted, brought online and offline, moved.
#include "../running_fixture.hpp"

namespace clus::test {
namespace {

class GroupOperation : public RunningTest {};

// ---- making -------------------------------------------------------------------------------------------------------------

TEST_F(GroupOperation, new_group_is_offline_on_the_first_node) {
  make();
  const Group group = new_group("Web");
  EXPECT_EQ(state(group), ClusterGroupOffline);
  EXPECT_EQ(owner(group), "N1");
  EXPECT_NE(Group(OpenClusterGroup(cluster_.get(), wide("WEB").c_str())), nullptr);
}

TEST_F(GroupOperation, new_group_has_its_type) {
  make();
  CLUSTER_CREATE_GROUP_INFO info = {CLUSTER_CREATE_GROUP_INFO_VERSION, ClusGroupTypeFileServer};
  const Group typed(CreateClusterGroupEx(cluster_.get(), wide("Files").c_str(), &info));
  const Group plain(CreateClusterGroupEx(cluster_.get(), wide("Plain").c_str(), nullptr));
  const auto type_of = [](const Group& group) {
    const Key key(GetClusterGroupKey(group.get(), KEY_READ));
    DWORD type = 0, size = 4;
    EXPECT_EQ(ClusterRegQueryValue(key.get(), wide("GroupType").c_str(), nullptr, reinterpret_cast<BYTE*>(&type), &size), LONG{0});
    return type;
  };
  EXPECT_EQ(type_of(typed), DWORD{ClusGroupTypeFileServer});
  EXPECT_EQ(type_of(plain), DWORD{ClusGroupTypeUnknown});
  info.dwVersion = 7;
  EXPECT_EQ(CreateClusterGroupEx(cluster_.get(), wide("Other").c_str(), &info), nullptr);
  EXPECT_EQ(GetLastError(), DWORD{ERROR_INVALID_PARAMETER});
}

TEST_F(GroupOperation, what_cannot_be_made) {
  make();
  const Group group = new_group("Web");
  const auto refusal = [&](HCLUSTER cluster, const WCHAR* name) {
    EXPECT_EQ(CreateClusterGroup(cluster, name), nullptr);
    return GetLastError();
  };
  EXPECT_EQ(refusal(cluster_.get(), wide("wEB").c_str()), DWORD{ERROR_OBJECT_ALREADY_EXISTS});
  EXPECT_EQ(refusal(cluster_.get(), wide("").c_str()), DWORD{ERROR_INVALID_NAME});
  EXPECT_EQ(refusal(cluster_.get(), wide(std::string(261, 'x')).c_str()), DWORD{ERROR_INVALID_NAME});
  EXPECT_EQ(refusal(cluster_.get(), wide("a\tb").c_str()), DWORD{ERROR_INVALID_NAME});
  EXPECT_EQ(refusal(cluster_.get(), nullptr), DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(refusal(nullptr, wide("X").c_str()), DWORD{ERROR_INVALID_HANDLE});
  EXPECT_EQ(refusal(reinterpret_cast<HCLUSTER>(group.get()), wide("X").c_str()), DWORD{ERROR_INVALID_HANDLE});
  const Cluster reader(OpenClusterEx(wide("C1").c_str(), GENERIC_READ, nullptr));
  EXPECT_EQ(refusal(reader.get(), wide("X").c_str()), DWORD{ERROR_ACCESS_DENIED});
}

// ---- deleting -------------------------------------------------------------------------------------------------------------

TEST_F(GroupOperation, empty_group_is_deleted_and_its_handle_is_to_be_closed) {
  make();
  const Group group = new_group("Web");
  EXPECT_EQ(DeleteClusterGroup(group.get()), kSuccess);
  EXPECT_EQ(DeleteClusterGroup(group.get()), DWORD{ERROR_GROUP_NOT_AVAILABLE});
  EXPECT_EQ(state(group), ClusterGroupStateUnknown);
  EXPECT_EQ(GetLastError(), DWORD{ERROR_GROUP_NOT_AVAILABLE});
  EXPECT_EQ(GetClusterGroupKey(group.get(), KEY_READ), nullptr);
  EXPECT_EQ(GetLastError(), DWORD{ERROR_GROUP_NOT_AVAILABLE});
  EXPECT_EQ(OpenClusterGroup(cluster_.get(), wide("Web").c_str()), nullptr);
}

TEST_F(GroupOperation, group_with_resources_is_destroyed_and_not_deleted) {
  make();
  const Group group = new_group("Web");
  const Resource app = new_resource(group, "App");
  EXPECT_EQ(OnlineClusterGroup(group.get(), nullptr), kSuccess);
  EXPECT_EQ(DeleteClusterGroup(group.get()), DWORD{ERROR_DIR_NOT_EMPTY});
  EXPECT_EQ(state(app), ClusterResourceOnline);
  EXPECT_EQ(DestroyClusterGroup(group.get()), kSuccess);
  EXPECT_EQ(state(app), ClusterResourceStateUnknown);
  EXPECT_EQ(GetLastError(), DWORD{ERROR_RESOURCE_NOT_AVAILABLE});
  EXPECT_EQ(OpenClusterResource(cluster_.get(), wide("App").c_str()), nullptr);
}

TEST_F(GroupOperation, core_groups_stay) {
  make();
  for (const char* name : {"Cluster Group", "Available Storage"}) {
    const Group group(OpenClusterGroup(cluster_.get(), wide(name).c_str()));
    EXPECT_EQ(DeleteClusterGroupEx(group.get(), nullptr), DWORD{ERROR_CORE_RESOURCE}) << name;
    EXPECT_EQ(DestroyClusterGroupEx(group.get(), wide("why").c_str()), DWORD{ERROR_CORE_RESOURCE}) << name;
  }
}

// ---- online and offline -----------------------------------------------------------------------------------------------------

TEST_F(GroupOperation, goes_online_and_offline_with_all_its_resources) {
  make();
  const Group group = new_group("Web");
  const Resource name = new_resource(group, "A"), address = new_resource(group, "B");
  EXPECT_EQ(OnlineClusterGroup(group.get(), nullptr), kSuccess);
  EXPECT_EQ(state(group), ClusterGroupOnline);
  EXPECT_EQ(state(name), ClusterResourceOnline);
  EXPECT_EQ(OfflineClusterGroup(group.get()), kSuccess);
  EXPECT_EQ(state(group), ClusterGroupOffline);
  EXPECT_EQ(state(address), ClusterResourceOffline);
}

TEST_F(GroupOperation, goes_online_and_offline_by_and_by) {
  configure(R"({"timeouts": {"online_ms": 60, "offline_ms": 60}})");
  make();
  const Group group = new_group("Web");
  const Resource app = new_resource(group, "App");
  EXPECT_EQ(OnlineClusterGroup(group.get(), nullptr), kPending);
  EXPECT_TRUE(wait_until([&] { return state(group) == ClusterGroupOnline; }));
  EXPECT_EQ(OfflineClusterGroup(group.get()), kPending);
  EXPECT_TRUE(wait_until([&] { return state(group) == ClusterGroupOffline; }));
}

TEST_F(GroupOperation, is_pending_while_a_resource_starts) {
  hold_starts();
  make();
  const Group group = new_group("Web");
  const Resource app = new_resource(group, "App");
  EXPECT_EQ(OnlineClusterGroup(group.get(), nullptr), kPending);
  EXPECT_EQ(state(group), ClusterGroupPending);
  EXPECT_EQ(state(app), ClusterResourceOnlinePending);
}

TEST_F(GroupOperation, is_pending_while_a_resource_stops) {
  hold_stops();
  make();
  const Group group = new_group("Web");
  const Resource app = new_resource(group, "App");
  ASSERT_EQ(OnlineClusterGroup(group.get(), nullptr), kSuccess);
  EXPECT_EQ(OfflineClusterGroup(group.get()), kPending);
  EXPECT_EQ(state(group), ClusterGroupPending);
  EXPECT_EQ(state(app), ClusterResourceOfflinePending);
}

TEST_F(GroupOperation, synchronous_online_returns_when_it_is_online) {
  configure(R"({"timeouts": {"online_ms": 60}})");
  make();
  const Group group = new_group("Web");
  const Resource app = new_resource(group, "App");
  EXPECT_EQ(OnlineClusterGroupEx(group.get(), nullptr, CLUSAPI_GROUP_ONLINE_SYNCHRONOUS, nullptr, 0), kSuccess);
  EXPECT_EQ(state(app), ClusterResourceOnline);
}

TEST_F(GroupOperation, goes_online_on_the_node_it_is_told) {
  make();
  const Group group = new_group("Web");
  const Resource app = new_resource(group, "App");
  EXPECT_EQ(OnlineClusterGroup(group.get(), node("N3").get()), kSuccess);
  EXPECT_EQ(owner(group), "N3");
  EXPECT_EQ(state(app), ClusterResourceOnline);
}

TEST_F(GroupOperation, with_a_resource_that_fails_has_failed) {
  configure(R"({"timeouts": {"online_ms": 0, "offline_ms": 0}, "scenario": {"resources": {"Bad": {"status": 31}}}})");
  make();
  const Group group = new_group("Web");
  const Resource bad = new_resource(group, "Bad"), good = new_resource(group, "Good");
  EXPECT_EQ(OnlineClusterGroup(group.get(), nullptr), DWORD{ERROR_RESOURCE_FAILED});
  EXPECT_EQ(state(bad), ClusterResourceFailed);
  EXPECT_EQ(state(good), ClusterResourceOnline);
  EXPECT_EQ(state(group), ClusterGroupFailed);
}

TEST_F(GroupOperation, fails_over_to_a_node_on_which_its_resource_works) {
  configure(R"({"timeouts": {"online_ms": 0, "offline_ms": 0},
                "scenario": {"resources": {"App": {"status": 31, "nodes": ["N1"]}}}})");
  make();
  const Group group = new_group("Web");
  const Resource app = new_resource(group, "App");
  set(app, "RestartThreshold", 0);
  EXPECT_EQ(OnlineClusterGroup(group.get(), nullptr), kSuccess);
  EXPECT_NE(owner(group), "N1");
  EXPECT_EQ(state(app), ClusterResourceOnline);
}

TEST_F(GroupOperation, is_refused_a_node_that_takes_nothing) {
  make();
  const Group group = new_group("Web");
  ASSERT_EQ(PauseClusterNode(node("N2").get()), kSuccess);
  EXPECT_EQ(OnlineClusterGroup(group.get(), node("N2").get()), kSharingPaused);
  EXPECT_EQ(MoveClusterGroup(group.get(), node("N2").get()), kSharingPaused);
  const Cluster other = create("C2", {"M1"});
  const Node stranger = open_node(other, "M1");
  EXPECT_EQ(MoveClusterGroup(group.get(), stranger.get()), DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(MoveClusterGroup(group.get(), reinterpret_cast<HNODE>(group.get())), DWORD{ERROR_INVALID_HANDLE});
  EXPECT_EQ(owner(group), "N1");
}

// ---- moving -----------------------------------------------------------------------------------------------------------------

TEST_F(GroupOperation, moves_and_is_again_as_it_was) {
  make();
  const Group group = new_group("Web");
  const Resource on = new_resource(group, "On"), off = new_resource(group, "Off");
  ASSERT_EQ(OnlineClusterResource(on.get()), kSuccess);
  EXPECT_EQ(MoveClusterGroup(group.get(), node("N2").get()), kSuccess);
  EXPECT_EQ(owner(group), "N2");
  EXPECT_EQ(state(on), ClusterResourceOnline);
  EXPECT_EQ(state(off), ClusterResourceOffline);
  EXPECT_EQ(state(group), ClusterGroupPartialOnline);
}

TEST_F(GroupOperation, moves_to_the_best_node_when_none_is_named) {
  make();
  const Group busy = new_group("Busy"), group = new_group("Web");
  ASSERT_EQ(MoveClusterGroup(busy.get(), node("N2").get()), kSuccess);
  EXPECT_EQ(MoveClusterGroup(group.get(), nullptr), kSuccess);
  EXPECT_EQ(owner(group), "N3") << "it has fewer groups";
}

TEST_F(GroupOperation, that_no_node_takes_does_not_move) {
  make();
  const Group group = new_group("Web");
  for (const char* name : {"N2", "N3"}) ASSERT_EQ(PauseClusterNode(node(name).get()), kSuccess);
  EXPECT_EQ(MoveClusterGroup(group.get(), nullptr), DWORD{ERROR_HOST_NODE_NOT_AVAILABLE});
}

TEST_F(GroupOperation, arrives_when_its_resources_have_gone_offline) {
  configure(R"({"timeouts": {"online_ms": 0, "offline_ms": 60}})");
  make();
  const Group group = new_group("Web");
  const Resource app = new_resource(group, "App");
  ASSERT_EQ(OnlineClusterGroup(group.get(), nullptr), kSuccess);
  EXPECT_EQ(MoveClusterGroup(group.get(), node("N2").get()), kPending);
  EXPECT_TRUE(wait_until([&] { return owner(group) == "N2" && state(group) == ClusterGroupOnline; }));
}

TEST_F(GroupOperation, is_on_its_way_while_its_resources_go_offline) {
  hold_stops();
  make();
  const Group group = new_group("Web");
  const Resource app = new_resource(group, "App");
  ASSERT_EQ(OnlineClusterGroup(group.get(), nullptr), kSuccess);
  EXPECT_EQ(MoveClusterGroup(group.get(), node("N2").get()), kPending);
  EXPECT_EQ(owner(group), "N1");
  EXPECT_EQ(MoveClusterGroup(group.get(), node("N3").get()), DWORD{ERROR_CLUSTER_GROUP_MOVING});
  EXPECT_EQ(OnlineClusterGroup(group.get(), nullptr), DWORD{ERROR_CLUSTER_GROUP_MOVING});
  ASSERT_EQ(FailClusterResource(app.get()), kSuccess);
  EXPECT_TRUE(wait_until([&] { return owner(group) == "N2" && state(group) == ClusterGroupOnline; }));
}

TEST_F(GroupOperation, stays_when_its_move_is_cancelled) {
  hold_stops();
  make();
  const Group group = new_group("Web");
  const Resource app = new_resource(group, "App");
  ASSERT_EQ(OnlineClusterGroup(group.get(), nullptr), kSuccess);
  EXPECT_EQ(CancelClusterGroupOperation(group.get(), 0), DWORD{ERROR_INVALID_STATE}) << "nothing to cancel";
  ASSERT_EQ(MoveClusterGroup(group.get(), node("N2").get()), kPending);
  EXPECT_EQ(CancelClusterGroupOperation(group.get(), 1), DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(CancelClusterGroupOperation(group.get(), 0), kPending);
  ASSERT_EQ(FailClusterResource(app.get()), kSuccess);
  EXPECT_TRUE(wait_until([&] { return state(group) == ClusterGroupOnline; }));
  EXPECT_EQ(owner(group), "N1");
}

TEST_F(GroupOperation, comes_back_on_a_paused_node_when_its_leaving_is_cancelled) {
  hold_stops();
  make();
  const Group group = new_group("Web");
  const Resource app = new_resource(group, "App");
  ASSERT_EQ(OnlineClusterGroup(group.get(), nullptr), kSuccess);
  ASSERT_EQ(PauseClusterNodeEx(node("N1").get(), TRUE, 0, nullptr), kPending);
  EXPECT_EQ(CancelClusterGroupOperation(group.get(), 0), kPending);
  ASSERT_EQ(FailClusterResource(app.get()), kSuccess);
  EXPECT_TRUE(wait_until([&] { return state(group) == ClusterGroupOnline; }));
  EXPECT_EQ(owner(group), "N1");
}

TEST_F(GroupOperation, returns_to_its_source_when_asked_to) {
  configure(R"({"timeouts": {"online_ms": 0, "offline_ms": 0},
                "scenario": {"resources": {"App": {"status": 31, "nodes": ["N2"]}}}})");
  make();
  const Group group = new_group("Web");
  const Resource app = new_resource(group, "App");
  set(app, "RestartThreshold", 0);
  ASSERT_EQ(OnlineClusterGroup(group.get(), nullptr), kSuccess);
  EXPECT_EQ(MoveClusterGroupEx(group.get(), node("N2").get(), CLUSAPI_GROUP_MOVE_RETURN_TO_SOURCE_NODE_ON_ERROR, nullptr, 0),
            kSuccess);
  EXPECT_EQ(owner(group), "N1");
  EXPECT_EQ(state(group), ClusterGroupOnline);
}

TEST_F(GroupOperation, locked_from_moving_moves_only_when_locks_are_ignored) {
  make();
  const Group group = new_group("Web");
  set(group, "LockedFromMoving", 1);
  EXPECT_EQ(MoveClusterGroup(group.get(), node("N2").get()), DWORD{ERROR_CLUSTER_RESOURCE_LOCKED_STATUS});
  EXPECT_EQ(MoveClusterGroupEx2(group.get(), node("N2").get(), CLUSAPI_GROUP_MOVE_IGNORE_RESOURCE_STATUS, nullptr, 0, nullptr),
            kSuccess);
}

TEST_F(GroupOperation, flags_and_buffers_are_looked_at) {
  make();
  const Group group = new_group("Web");
  BYTE buffer[4] = {};
  EXPECT_EQ(MoveClusterGroupEx(group.get(), nullptr, 0x40, nullptr, 0), DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(OnlineClusterGroupEx(group.get(), nullptr, 0x10, nullptr, 0), DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(OfflineClusterGroupEx(group.get(), 2, nullptr, 0), DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(OfflineClusterGroupEx(group.get(), 0, nullptr, 4), DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(OfflineClusterGroupEx2(group.get(), CLUSAPI_GROUP_OFFLINE_IGNORE_RESOURCE_STATUS, buffer, 4, nullptr), kSuccess);
  EXPECT_EQ(OnlineClusterGroupEx2(group.get(), nullptr, CLUSAPI_GROUP_ONLINE_BEST_POSSIBLE_NODE, buffer, 4, nullptr), kSuccess);
}

TEST_F(GroupOperation, wrong_and_read_only_handles_are_refused) {
  make();
  const Group kept = new_group("Web");
  const Group reader(OpenClusterGroupEx(cluster_.get(), wide("Web").c_str(), GENERIC_READ, nullptr));
  using Call = DWORD (*)(HGROUP);
  const Call calls[] = {
      [](HGROUP group) { return DeleteClusterGroup(group); },
      [](HGROUP group) { return DestroyClusterGroup(group); },
      [](HGROUP group) { return OnlineClusterGroup(group, nullptr); },
      [](HGROUP group) { return OfflineClusterGroup(group); },
      [](HGROUP group) { return MoveClusterGroup(group, nullptr); },
      [](HGROUP group) { return CancelClusterGroupOperation(group, 0); },
  };
  HGROUP closed = OpenClusterGroup(cluster_.get(), wide("Web").c_str());
  CloseClusterGroup(closed);
  for (const Call call : calls) {
    EXPECT_EQ(call(nullptr), DWORD{ERROR_INVALID_HANDLE});
    EXPECT_EQ(call(closed), DWORD{ERROR_INVALID_HANDLE});
    EXPECT_EQ(call(reinterpret_cast<HGROUP>(cluster_.get())), DWORD{ERROR_INVALID_HANDLE});
    EXPECT_EQ(call(reader.get()), DWORD{ERROR_ACCESS_DENIED});
  }
  EXPECT_EQ(state(kept), ClusterGroupOffline);
}

TEST_F(GroupOperation, after_the_cluster_was_destroyed_is_refused) {
  make();
  const Group group(OpenClusterGroup(cluster_.get(), wide("Available Storage").c_str()));
  ASSERT_EQ(destroy(cluster_), kSuccess);
  EXPECT_EQ(OnlineClusterGroup(group.get(), nullptr), DWORD{RPC_S_SERVER_UNAVAILABLE});
  EXPECT_EQ(DeleteClusterGroup(group.get()), DWORD{RPC_S_SERVER_UNAVAILABLE});
}

// ---- groups and each other ---------------------------------------------------------------------------------------------------

TEST_F(GroupOperation, waits_for_the_group_it_depends_on) {
  make();
  const Group database = new_group("Database"), web = new_group("Web");
  const Resource data = new_resource(database, "Data"), app = new_resource(web, "App");
  ASSERT_EQ(AddClusterGroupDependency(web.get(), database.get()), kSuccess);
  EXPECT_EQ(OnlineClusterResource(app.get()), kPending);
  EXPECT_EQ(state(app), ClusterResourceOffline);
  EXPECT_EQ(OnlineClusterGroup(database.get(), nullptr), kSuccess);
  EXPECT_TRUE(wait_until([&] { return state(app) == ClusterResourceOnline; }));
  EXPECT_EQ(DestroyClusterGroup(database.get()), kSuccess);
  EXPECT_EQ(state(app), ClusterResourceOnline) << "a dependency orders starts, and nothing else";
}

TEST_F(GroupOperation, keeps_away_from_those_of_its_class) {
  make();
  const Group first = new_group("First"), second = new_group("Second");
  const Resource one = new_resource(first, "One"), two = new_resource(second, "Two");
  for (const Group* group : {&first, &second}) {
    const Key key(GetClusterGroupKey(group->get(), KEY_ALL_ACCESS));
    const Text classes = wide(std::string("apart\0", 6) + std::string(1, '\0'));
    ASSERT_EQ(ClusterRegSetValue(key.get(), wide("AntiAffinityClassNames").c_str(), REG_MULTI_SZ,
                                 reinterpret_cast<const BYTE*>(classes.c_str()), DWORD(classes.size() * sizeof(WCHAR))), LONG{0});
  }
  ASSERT_EQ(OnlineClusterGroup(first.get(), node("N2").get()), kSuccess);
  ASSERT_EQ(OnlineClusterGroup(second.get(), node("N1").get()), kSuccess);
  EXPECT_EQ(PauseClusterNodeEx(node("N1").get(), TRUE, 0, nullptr), kSuccess);
  EXPECT_EQ(owner(second), "N3") << "not where the first one is";
}

TEST_F(GroupOperation, moves_against_a_rule_only_when_told_to_ignore_it) {
  make();
  const Group first = new_group("First"), second = new_group("Second");
  const Resource one = new_resource(first, "One"), two = new_resource(second, "Two");
  ASSERT_EQ(OnlineClusterGroup(first.get(), node("N2").get()), kSuccess);
  ASSERT_EQ(ClusterCreateAffinityRule(cluster_.get(), wide("apart").c_str(), CLUS_AFFINITY_RULE_DIFFERENT_NODE), kSuccess);
  for (const Group* group : {&first, &second})
    ASSERT_EQ(ClusterAddGroupToAffinityRule(cluster_.get(), wide("apart").c_str(), group->get()), kSuccess);
  ASSERT_EQ(OnlineClusterGroup(second.get(), nullptr), kSuccess);
  EXPECT_EQ(MoveClusterGroup(second.get(), node("N2").get()), DWORD{5971});
  EXPECT_EQ(MoveClusterGroupEx(second.get(), node("N2").get(), CLUSAPI_GROUP_MOVE_IGNORE_AFFINITY_RULE, nullptr, 0), kSuccess);
  EXPECT_EQ(owner(second), "N2");
}

// ---- pausing with a drain -----------------------------------------------------------------------------------------------------

class DrainTest : public RunningTest {
 protected:
  void make_busy() {
    make();
    group_ = new_group("Web");
    app_ = new_resource(group_, "App");
    ASSERT_EQ(OnlineClusterGroup(group_.get(), node("N2").get()), kSuccess);
  }
  Group group_;
  Resource app_;
};

TEST_F(DrainTest, takes_the_groups_of_a_node_elsewhere) {
  make_busy();
  EXPECT_EQ(PauseClusterNodeEx(node("N2").get(), TRUE, 0, nullptr), kSuccess);
  EXPECT_NE(owner(group_), "N2");
  EXPECT_EQ(state(app_), ClusterResourceOnline);
  EXPECT_EQ(state_of(cluster_, "N2"), ClusterNodePaused);
}

TEST_F(DrainTest, takes_them_where_it_is_told) {
  make_busy();
  EXPECT_EQ(PauseClusterNodeEx2(node("N2").get(), TRUE, 0, node("N3").get(), nullptr), kSuccess);
  EXPECT_EQ(owner(group_), "N3");
}

TEST_F(DrainTest, goes_on_after_the_call_and_says_so) {
  hold_stops();
  make_busy();
  EXPECT_EQ(PauseClusterNodeEx(node("N2").get(), TRUE, 0, nullptr), kPending);
  ASSERT_EQ(FailClusterResource(app_.get()), kSuccess);
  EXPECT_TRUE(wait_until([&] { return owner(group_) != "N2" && state(group_) == ClusterGroupOnline; }));
}

TEST_F(DrainTest, without_a_drain_nothing_moves_and_nothing_comes_online) {
  make_busy();
  const Resource other = new_resource(group_, "Other");
  EXPECT_EQ(PauseClusterNodeEx(node("N2").get(), FALSE, 0, nullptr), kSuccess);
  EXPECT_EQ(owner(group_), "N2");
  EXPECT_EQ(state(app_), ClusterResourceOnline);
  EXPECT_EQ(OnlineClusterResource(other.get()), kSharingPaused);
  EXPECT_EQ(OfflineClusterResource(app_.get()), kSuccess);
}

TEST_F(DrainTest, groups_come_back_when_they_are_told_to) {
  make_busy();
  ASSERT_EQ(PauseClusterNodeEx(node("N2").get(), TRUE, 0, nullptr), kSuccess);
  EXPECT_EQ(ResumeClusterNodeEx(node("N2").get(), FailbackGroupsImmediately, 0), kSuccess);
  EXPECT_EQ(owner(group_), "N2");
}

TEST_F(DrainTest, groups_stay_away_otherwise) {
  make_busy();
  ASSERT_EQ(PauseClusterNodeEx(node("N2").get(), TRUE, 0, nullptr), kSuccess);
  EXPECT_EQ(ResumeClusterNodeEx2(node("N2").get(), DoNotFailbackGroups, 0, nullptr), kSuccess);
  EXPECT_NE(owner(group_), "N2");
}

TEST_F(DrainTest, what_is_not_sound_is_refused) {
  make_busy();
  const Node n2 = node("N2");
  EXPECT_EQ(PauseClusterNodeEx(n2.get(), TRUE, 8, nullptr), DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(PauseClusterNodeEx(n2.get(), FALSE, 0, node("N3").get()), DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(PauseClusterNodeEx(n2.get(), TRUE, 0, n2.get()), kInvalidTargetHandle);
  EXPECT_EQ(PauseClusterNodeEx(nullptr, TRUE, 0, nullptr), DWORD{ERROR_INVALID_HANDLE});
  EXPECT_EQ(state_of(cluster_, "N2"), ClusterNodeUp);
  EXPECT_EQ(ResumeClusterNodeEx(n2.get(), FailbackGroupsImmediately, 0), DWORD{ERROR_CLUSTER_NODE_NOT_PAUSED});
  ASSERT_EQ(PauseClusterNode(n2.get()), kSuccess);
  EXPECT_EQ(ResumeClusterNodeEx(n2.get(), static_cast<CLUSTER_NODE_RESUME_FAILBACK_TYPE>(3), 0), DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(ResumeClusterNodeEx(n2.get(), DoNotFailbackGroups, 0x10), DWORD{ERROR_INVALID_PARAMETER});
}

}  // namespace
}  // namespace clus::test
