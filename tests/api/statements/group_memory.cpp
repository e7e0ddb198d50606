// What a resume, a start or a set's flag must check, and what stays ended once it has ended.
#include "../network_faults.hpp"
#include "clusapi/outcome.h"
#include "groups.hpp"

namespace clus::test::groups {
namespace {

void bring_back(World& world, const char* node) {
  ASSERT_TRUE(engine::Faults::open(config::system_environment(), "C1")->bring_back(node));
  ASSERT_TRUE(wait_until([&] { return GetClusterNodeState(world.node(node)) == ClusterNodeUp; }));
}

void drain_n2_to(World& world, const char* target, DWORD flags = 0) {
  EXPECT_EQ(PauseClusterNodeEx(world.node("N2"), TRUE, flags, world.node(target)), kSuccess);
}

void recall_to_n2(World& world) {
  EXPECT_EQ(ResumeClusterNodeEx(world.node("N2"), FailbackGroupsImmediately, 0), kSuccess);
}

DWORD drain_status_of_n2(World& world) {
  const auto control = [&](auto... rest) { return ClusterNodeControl(world.node("N2"), nullptr, rest...); };
  return as<DWORD>(value_of(output_of(CLUSCTL_NODE_GET_RO_COMMON_PROPERTIES, control), "NodeDrainStatus"));
}

DWORD set_global(HGROUPSET set, DWORD is_global) {
  std::string input = World::list({World::number("IsGlobal", is_global)});
  return ClusterGroupSetControl(set, nullptr, CLUSCTL_GROUPSET_SET_COMMON_PROPERTIES, input.data(),
                                static_cast<DWORD>(input.size()), nullptr, 0, nullptr);
}

DWORD explain(HANDLE object, DWORD topic) {
  WCHAR text[1'000];
  DWORD count = 1'000;
  return ClusapiGetExplanation(object, topic, nullptr, text, &count);
}

// The role has failed over from N1, its first preferred owner, which is down.
Role failed_over_role(World& world, DWORD failback) {
  const Role web(world, "Web", "N1");
  prefer(world, web.group, {"N1", "N2", "N3"});
  world.set_number(web.group, "AutoFailbackType", failback);
  World::lose("N1");
  EXPECT_TRUE(wait_until([&] { return owner(web.group) == "N2" && state(web.group) == ClusterGroupOnline; }));
  return web;
}

constexpr Statement kGroupMemory[] = {
    // ---- drains ----
    {"page NodeDrainStatus", "a completed drain stays so when its role has to wait on the drained node",
     [](World& w) {
       const Role web(w, "Web", "N2");
       ASSERT_EQ(PauseClusterNode(w.node("N1")), kSuccess);
       ASSERT_EQ(RemoveClusterResourceNode(web.app, w.node("N1")), kSuccess);
       drain_n2_to(w, "N3");
       World::lose("N3");
       ASSERT_TRUE(wait_until([&] { return owner(web.group) == "N2"; }));
       EXPECT_EQ(drain_status_of_n2(w), DWORD{NodeDrainStatusCompleted});

       ASSERT_EQ(ResumeClusterNode(w.node("N1")), kSuccess);
       drain_n2_to(w, "N1", CLUSAPI_NODE_PAUSE_REMAIN_ON_PAUSED_NODE_ON_MOVE_ERROR);
       EXPECT_EQ(drain_status_of_n2(w), DWORD{NodeDrainStatusFailed});
     }},

    // ---- resumes ----
    {"3.1.4.2.127", "a group that the resumed node may not own stays where it is",
     [](World& w) {
       const Role web(w, "Web", "N2");
       drain_n2_to(w, "N3");
       ASSERT_EQ(RemoveClusterResourceNode(web.app, w.node("N2")), kSuccess);
       recall_to_n2(w);
       EXPECT_EQ(owner(web.group), "N3");
       EXPECT_EQ(state(web.group), ClusterGroupOnline);
     }},
    {"page LockedFromMoving", "a resume does not move a locked group",
     [](World& w) {
       const Role web(w, "Web", "N2");
       drain_n2_to(w, "N3");
       w.set_number(web.group, "LockedFromMoving", 1);
       recall_to_n2(w);
       EXPECT_EQ(owner(web.group), "N3");
     }},
    {"3.1.4.2.127", "a locked resource delays the return of its group",
     [](World& w) {
       const Role web(w, "Web", "N2");
       drain_n2_to(w, "N3");
       take_down("C1", {.name = "Web", .step = faults::Step::Lock});
       recall_to_n2(w);
       EXPECT_EQ(owner(web.group), "N3");
       ASSERT_TRUE(repair("C1"));
       EXPECT_TRUE(wait_until([&] { return owner(web.group) == "N2"; }));
     }},
    {"3.1.4.2.127", "groups that must share a node come back together",
     [](World& w) {
       const Role web(w, "Web", "N2"), data(w, "Data", "N2");
       w.rule("Together", CLUS_AFFINITY_RULE_SAME_NODE, {web.group, data.group});
       drain_n2_to(w, "N3");
       recall_to_n2(w);
       EXPECT_EQ(owner(web.group) + owner(data.group), "N2N2");
     }},

    // ---- failback and exemptions ----
    {"page OnlineClusterGroup", "a group starts on the named node, and does not fail back from there",
     [](World& w) {
       const Role web = failed_over_role(w, 1);
       ASSERT_EQ(OfflineClusterGroup(web.group), kSuccess);
       ASSERT_EQ(OnlineClusterGroup(web.group, w.node("N3")), kSuccess);
       bring_back(w, "N1");
       EXPECT_EQ(owner(web.group), "N3");
     }},
    {"page AutoFailbackType", "a failover is forgotten on the first preferred owner, whatever the policy is then",
     [](World& w) {
       const Role web = failed_over_role(w, 0);
       prefer(w, web.group, {"N2", "N3"});
       prefer(w, web.group, {"N3", "N2"});
       w.set_number(web.group, "AutoFailbackType", 1);
       EXPECT_EQ(owner(web.group), "N2");
     }},
    {"page MoveClusterGroupEx", "the exemption from an affinity rule ends with the loss of the node",
     [](World& w) {
       const Role one(w, "One", "N1"), two(w, "Two", "N2");
       w.rule("Apart", CLUS_AFFINITY_RULE_DIFFERENT_NODE, {one.group, two.group});
       prefer(w, two.group, {"N2"});
       prefer(w, one.group, {"N3"});
       ASSERT_EQ(move_to(w, two.group, "N1", CLUSAPI_GROUP_MOVE_IGNORE_AFFINITY_RULE), kSuccess);
       World::lose("N1");
       bring_back(w, "N1");
       ASSERT_EQ(move_to(w, one.group, "N1"), kSuccess);
       drain_n2_to(w, "N1", CLUSAPI_NODE_PAUSE_REMAIN_ON_PAUSED_NODE_ON_MOVE_ERROR);
       EXPECT_EQ(owner(two.group), "N2");
     }},

    // ---- evicted nodes ----
    {"page AddClusterNode", "a new node inherits no history from the evicted one with its ID",
     [](World& w) {
       const Role web(w, "Web", "N2");
       ASSERT_EQ(FailClusterResource(web.app), kSuccess);
       ASSERT_TRUE(wait_until([&] { return owner(web.group) != "N2" && state(web.group) == ClusterGroupOnline; }));
       w.set_number(web.group, "DefaultOwner", 2);
       ASSERT_EQ(explain(web.group, CLUSAPI_EXPLAIN_LAST_MOVE), kSuccess);
       ASSERT_EQ(EvictClusterNode(w.node("N2")), kSuccess);
       ASSERT_EQ(w.code_of(AddClusterNode(w.cluster(), wide("NEW").c_str(), nullptr, nullptr)), kSuccess);
       EXPECT_EQ(explain(web.group, CLUSAPI_EXPLAIN_LAST_MOVE), DWORD{ERROR_NOT_FOUND});
       EXPECT_EQ(explain(web.app, CLUSAPI_EXPLAIN_LAST_FAILURE), DWORD{ERROR_NOT_FOUND});
       EXPECT_NE(as<DWORD>(value_of(output(web.group, CLUSCTL_GROUP_GET_COMMON_PROPERTIES), "DefaultOwner")), 2U);
     }},

    // ---- sets ----
    {"3.1.4.2.153", "a set is global only while the sets that it depends on are",
     [](World& w) {
       const HGROUPSET apps = w.filled_set("Apps"), bases = w.filled_set("Bases");
       ASSERT_EQ(AddClusterGroupSetDependency(apps, bases), kSuccess);
       EXPECT_EQ(set_global(apps, 1), DWORD{ERROR_INVALID_PARAMETER});
       ASSERT_EQ(set_global(bases, 1), kSuccess);
       ASSERT_EQ(set_global(apps, 1), kSuccess);
       EXPECT_EQ(set_global(bases, 0), DWORD{ERROR_INVALID_PARAMETER});
     }},
    {"3.1.4.2.153", "a group of a global set depends on no group outside the global sets",
     [](World& w) {
       const HGROUPSET set = w.set();
       const HGROUP web = w.group("Web"), data = w.group("Data");
       ASSERT_EQ(AddClusterGroupDependency(web, data), kSuccess);
       ASSERT_EQ(ClusterAddGroupToGroupSet(set, web), kSuccess);
       EXPECT_EQ(set_global(set, 1), DWORD{ERROR_INVALID_PARAMETER});
       ASSERT_EQ(ClusterAddGroupToGroupSet(set, data), kSuccess);
       ASSERT_EQ(set_global(set, 1), kSuccess);
       EXPECT_EQ(ClusterRemoveGroupFromGroupSet(data), DWORD{ERROR_CIRCULAR_DEPENDENCY});
     }},
    {"3.1.4.2.154", "an expression gives a moving group no set dependency",
     [](World& w) {
       const Role web(w, "Web", "N2");
       w.filled_set("Bases");
       take_down("C1", {.name = "Web", .step = faults::Step::Lock});
       ASSERT_EQ(move_to(w, web.group, "N3", CLUSAPI_GROUP_MOVE_QUEUE_ENABLED), kPending);
       EXPECT_EQ(SetGroupDependencyExpression(web.group, wide("[Bases]").c_str()), DWORD{ERROR_CLUSTER_GROUP_MOVING});
     }},
};
INSTANTIATE_TEST_SUITE_P(group_memory, Statements, testing::ValuesIn(kGroupMemory));

}  // namespace
}  // namespace clus::test::groups
