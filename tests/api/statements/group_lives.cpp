// Groups as they are made, named, started, stopped and deleted.
#include "groups.hpp"

namespace clus::test::groups {
namespace {

std::string group_id(HGROUP group) { return joined(output(group, CLUSCTL_GROUP_GET_ID)); }

std::string listed_in(HGROUP group, DWORD what) {
  const HGROUPENUM list = ClusterGroupOpenEnum(group, what);
  std::string all;
  WCHAR name[64];
  for (DWORD i = 0, type = 0, size = 64; ClusterGroupEnum(list, i, &type, name, &size) == kSuccess; ++i, size = 64)
    all += (all.empty() ? "" : ",") + narrow(name);
  EXPECT_EQ(ClusterGroupCloseEnum(list), kSuccess);
  return all;
}

// Two roles of one anti-affinity class that the cluster enforces. Of the first, only what its top level needs runs, on N1.
HGROUP rival_on_its_node(World& world) {
  EXPECT_EQ(world.control(CLUSCTL_CLUSTER_SET_COMMON_PROPERTIES,
                          World::list({World::number("ClusterEnforcedAntiAffinity", 1)})),
            kSuccess);
  const HGROUP first = world.group("First"), second = world.group("Second");
  const HRESOURCE base = world.resource(first, "Base");
  EXPECT_EQ(AddClusterResourceDependency(world.resource(first, "Top"), base), kSuccess);
  world.resource(second, "Second");
  const std::string classes = World::list(
      {{"AntiAffinityClassNames", {{CLUSPROP_SYNTAX_LIST_VALUE_MULTI_SZ, World::text("Apart") + World::text("")}}}});
  for (const HGROUP group : {first, second}) {
    EXPECT_EQ(World::control(group, CLUSCTL_GROUP_SET_COMMON_PROPERTIES, classes), kSuccess);
    EXPECT_EQ(move_to(world, group, "N1"), kSuccess);
  }
  EXPECT_EQ(OnlineClusterResource(base), kSuccess);
  return second;
}

constexpr Statement kGroupLives[] = {
    // ---- making and opening ----
    {"3.1.4.2.43", "a new group has no resources",
     [](World& w) { EXPECT_EQ(listed_in(w.group(), CLUSTER_GROUP_ENUM_CONTAINS), ""); }},
    {"3.1.4.2.43", "a new group prefers no node",
     [](World& w) { EXPECT_EQ(listed_in(w.group(), CLUSTER_GROUP_ENUM_NODES), ""); }},
    {"3.1.4.2.43", "the persistent state of a new group is offline",
     [](World& w) { EXPECT_EQ(persistent_state(w.group()), 0U); }},
    {"3.1.4.2.43", "a new group is on the node by whose name the cluster was opened",
     [](World&) {
       const Cluster by_node = open("N3");
       const Group group(CreateClusterGroup(by_node.get(), wide("Web").c_str()));
       EXPECT_EQ(owner(group.get()), "N3");
       const Cluster same(GetClusterFromGroup(group.get()));
       EXPECT_EQ(owner(Group(CreateClusterGroupEx(same.get(), wide("Other").c_str(), nullptr)).get()), "N3");
     }},
    {"3.1.4.2.43", "the type of a new group is unknown",
     [](World& w) { EXPECT_EQ(as<DWORD>(fixed_value(w.group(), "GroupType")), 9'999U); }},
    {"3.1.4.2.43", "the id of a group is a GUID",
     [](World& w) {
       const std::string id = group_id(w.group());
       ASSERT_EQ(id.size(), 36U);
       EXPECT_EQ(id.find_first_not_of("0123456789abcdef-"), std::string::npos);
     }},
    {"3.1.4.2.43", "the id of a group never changes",
     [](World& w) {
       const HGROUP group = w.group();
       const std::string id = group_id(group);
       ASSERT_EQ(SetClusterGroupName(group, wide("Shop").c_str()), kSuccess);
       ASSERT_EQ(move_to(w, group, "N2"), kSuccess);
       EXPECT_EQ(group_id(w.open_group("Shop")), id);
     }},
    {"3.1.4.2.48", "each group has an id of its own",
     [](World& w) { EXPECT_NE(group_id(w.group("A")), group_id(w.group("B"))); }},
    {"3.1.4.2.128", "a group has the type that its maker gives it, whichever that is",
     [](World& w) {
       CLUSTER_CREATE_GROUP_INFO info = {CLUSTER_CREATE_GROUP_INFO_VERSION, static_cast<CLUSGROUP_TYPE>(4'711)};
       const Group group(CreateClusterGroupEx(w.cluster(), wide("Web").c_str(), &info));
       EXPECT_EQ(as<DWORD>(fixed_value(group.get(), "GroupType")), 4'711U);
     }},
    {"3.1.4.2.42", "an opened group may be changed",
     [](World& w) {
       w.group();
       EXPECT_EQ(DeleteClusterGroup(w.open_group("Web")), kSuccess);
     }},
    {"3.1.1.1.4", "names of groups are the same in any case",
     [](World& w) {
       const std::string id = group_id(w.group("Web"));
       EXPECT_EQ(group_id(w.open_group("wEB")), id);
     }},
    {"3.1.4.2.45", "a closed handle is none any more",
     [](World& w) {
       const HGROUP group = CreateClusterGroup(w.cluster(), wide("Web").c_str());
       ASSERT_TRUE(CloseClusterGroup(group));
       EXPECT_EQ(OfflineClusterGroup(group), kInvalidHandle);
     }},

    // ---- name, owner and list of nodes ----
    {"3.1.4.2.47", "a renamed group goes by its new name only",
     [](World& w) {
       ASSERT_EQ(SetClusterGroupNameEx(w.group(), wide("Shop").c_str(), wide("why").c_str()), kSuccess);
       EXPECT_NE(w.open_group("Shop"), nullptr);
       EXPECT_EQ(w.open_group("Web"), nullptr);
     }},
    {"page SetClusterGroupName", "the function changes the property Name, which nothing else can set",
     [](World& w) {
       const HGROUP group = w.group();
       ASSERT_EQ(SetClusterGroupName(group, wide("Shop").c_str()), kSuccess);
       EXPECT_NE(World::control(group, CLUSCTL_GROUP_SET_COMMON_PROPERTIES, World::list({World::text("Name", "X")})),
                 kSuccess);
       EXPECT_EQ(joined(fixed_value(group, "Name")), "Shop");
     }},
    {"page GetClusterGroupState", "the name of the owner comes with its length in characters, without the terminator",
     [](World& w) {
       WCHAR name[3];
       DWORD size = 3;
       ASSERT_EQ(GetClusterGroupState(Role(w, "Web", "N2").group, name, &size), ClusterGroupOnline);
       EXPECT_EQ(narrow(name), "N2");
       EXPECT_EQ(size, 2U);
     }},
    {"3.1.1.1.4", "all resources of a group are on its node",
     [](World& w) {
       const Role web(w, "Web", "N2");
       WCHAR name[64];
       DWORD size = 64;
       ASSERT_EQ(GetClusterResourceState(w.resource(web.group, "Idle"), name, &size, nullptr, nullptr),
                 ClusterResourceOffline);
       EXPECT_EQ(narrow(name), "N2");
     }},
    {"3.1.4.2.55", "a list of preferred nodes replaces the one before, and keeps its order",
     [](World& w) {
       const HGROUP group = w.group();
       prefer(w, group, {"N2"});
       prefer(w, group, {"N3", "N1"});
       EXPECT_EQ(listed_in(group, CLUSTER_GROUP_ENUM_NODES), "N3,N1");
     }},
    {"3.1.4.2.55", "no nodes make the list empty",
     [](World& w) {
       const HGROUP group = w.group();
       prefer(w, group, {"N2"});
       ASSERT_EQ(SetClusterGroupNodeListEx(group, 0, nullptr, wide("why").c_str()), kSuccess);
       EXPECT_EQ(listed_in(group, CLUSTER_GROUP_ENUM_NODES), "");
     }},

    // ---- starting and stopping ----
    {"3.1.4.2.50", "a start brings all resources online on the owner",
     [](World& w) {
       const HGROUP group = w.group();
       const HRESOURCE one = w.resource(group, "One"), two = w.resource(group, "Two");
       prefer(w, group, {"N3"});
       ASSERT_EQ(move_to(w, group, "N2"), kSuccess);
       ASSERT_EQ(OnlineClusterGroup(group, nullptr), kSuccess);
       EXPECT_TRUE(state(one) == ClusterResourceOnline && state(two) == ClusterResourceOnline);
       EXPECT_EQ(owner(group), "N2");
     }},
    {"3.1.4.2.50", "a start sets the persistent state of the group and of its resources",
     [](World& w) {
       const Role web(w, "Web", "N1");
       EXPECT_EQ(persistent_state(web.group), 1U);
       EXPECT_EQ(persistent_state(web.app), 1U);
     }},
    {"3.1.4.2.50", "a group does not start where any resource of a rival is online, nor does it leave",
     [](World& w) {
       const HGROUP group = rival_on_its_node(w);
       EXPECT_EQ(OnlineClusterGroup(group, nullptr), DWORD{ERROR_NODE_CANT_HOST_RESOURCE});
       EXPECT_EQ(state(group), ClusterGroupOffline);
       EXPECT_EQ(owner(group), "N1");
     }},
    {"page OnlineClusterGroup", "a group starts on the node that is named",
     [](World& w) { EXPECT_EQ(owner(Role(w, "Web", "N3").group), "N3"); }},
    {"page OnlineClusterGroup", "the call fails if the group cannot start on the node that is named",
     [](World& w) {
       const HGROUP group = w.group();
       ASSERT_EQ(RemoveClusterResourceNode(w.resource(group), w.node("N3")), kSuccess);
       EXPECT_NE(OnlineClusterGroup(group, w.node("N3")), kSuccess);
       EXPECT_EQ(state(group), ClusterGroupOffline);
     }},
    {"3.1.4.2.129", "a flag lets a start ignore that the group is locked",
     [](World& w) {
       const HGROUP group = w.locked_group();
       EXPECT_EQ(OnlineClusterGroupEx(group, w.node("N3"), CLUSAPI_GROUP_ONLINE_IGNORE_RESOURCE_STATUS, nullptr, 0),
                 kSuccess);
       EXPECT_EQ(owner(group), "N3");
     }},
    {"3.1.4.2.129", "a synchronous start returns when the group is online",
     [](World& w) {
       w.again(R"({"timeouts": {"online_ms": 30}})");
       const HGROUP group = w.group();
       w.resource(group);
       EXPECT_EQ(OnlineClusterGroupEx2(group, nullptr, CLUSAPI_GROUP_ONLINE_SYNCHRONOUS, nullptr, 0, nullptr),
                 kSuccess);
       EXPECT_EQ(state(group), ClusterGroupOnline);
     }},
    {"3.1.4.2.129", "a flag starts the group on its best node",
     [](World& w) {
       const HGROUP group = w.group();
       w.resource(group);
       prefer(w, group, {"N3"});
       ASSERT_EQ(OnlineClusterGroupEx(group, nullptr, CLUSAPI_GROUP_ONLINE_BEST_POSSIBLE_NODE, nullptr, 0), kSuccess);
       EXPECT_EQ(owner(group), "N3");
     }},
    {"3.1.4.2.129", "a flag lets a start ignore affinity",
     [](World& w) {
       const HGROUP group = rival_on_its_node(w);
       ASSERT_EQ(OnlineClusterGroupEx(group, nullptr, CLUSAPI_GROUP_ONLINE_IGNORE_AFFINITY_RULE, nullptr, 0), kSuccess);
       EXPECT_EQ(owner(group), "N1");
     }},
    {"3.1.4.2.129", "with that flag affinity does not count for the best node, either",
     [](World& w) {
       const HGROUP group = rival_on_its_node(w);
       prefer(w, group, {"N1"});
       constexpr DWORD kFlags = CLUSAPI_GROUP_ONLINE_IGNORE_AFFINITY_RULE | CLUSAPI_GROUP_ONLINE_BEST_POSSIBLE_NODE;
       ASSERT_EQ(OnlineClusterGroupEx(group, nullptr, kFlags, nullptr, 0), kSuccess);
       EXPECT_EQ(owner(group), "N1");
     }},
    {"3.1.4.2.51", "a stop takes all resources offline",
     [](World& w) {
       const Deviating web(w);
       ASSERT_EQ(OnlineClusterResource(web.app), kSuccess);
       ASSERT_EQ(OfflineClusterGroup(web.group), kSuccess);
       EXPECT_TRUE(state(web.app) == ClusterResourceOffline && state(web.tracer) == ClusterResourceOffline);
     }},
    {"3.1.4.2.51", "a stop clears the persistent state of the group and of its resources",
     [](World& w) {
       const Role web(w, "Web", "N1");
       ASSERT_EQ(OfflineClusterGroupEx2(web.group, 0, nullptr, 0, wide("why").c_str()), kSuccess);
       EXPECT_EQ(persistent_state(web.group), 0U);
       EXPECT_EQ(persistent_state(web.app), 0U);
     }},
    {"3.1.4.2.130", "a flag lets a stop ignore that the group is locked",
     [](World& w) {
       const HGROUP group = w.locked_group();
       ASSERT_EQ(OfflineClusterGroupEx(group, CLUSAPI_GROUP_OFFLINE_IGNORE_RESOURCE_STATUS, nullptr, 0), kSuccess);
       EXPECT_EQ(state(group), ClusterGroupOffline);
     }},
    {"page OfflineClusterGroupEx", "a group is pending while a stop goes on",
     [](World& w) {
       w.online();
       w.slow_down();
       ASSERT_EQ(OfflineClusterGroupEx(w.open_group("Of App"), 0, nullptr, 0), kPending);
       EXPECT_EQ(state(w.open_group("Of App")), ClusterGroupPending);
     }},
    {"page RetryPeriodOnFailure", "the property is at least RestartPeriod",
     [](World& w) {
       const HRESOURCE app = w.resource();
       const auto set = [&](const std::vector<model::ListedProperty>& properties) {
         return World::control(app, CLUSCTL_RESOURCE_SET_COMMON_PROPERTIES, World::list(properties));
       };
       EXPECT_EQ(set({World::number("RetryPeriodOnFailure", 599'999)}), DWORD{ERROR_INVALID_DATA});
       EXPECT_EQ(set({World::number("RetryPeriodOnFailure", 600'000)}), kSuccess);
       EXPECT_EQ(set({World::number("RetryPeriodOnFailure", 1'000), World::number("RestartPeriod", 1'000)}), kSuccess);
     }},

    // ---- deleting ----
    {"3.1.4.2.44", "a deleted group is gone",
     [](World& w) {
       ASSERT_EQ(DeleteClusterGroupEx(w.group(), wide("why").c_str()), kSuccess);
       EXPECT_EQ(w.open_group("Web"), nullptr);
     }},
    {"3.1.4.2.44", "a group is destroyed with its resources, also while they run",
     [](World& w) {
       ASSERT_EQ(DestroyClusterGroupEx(Role(w, "Web", "N1").group, wide("why").c_str()), kSuccess);
       EXPECT_EQ(w.open_group("Web"), nullptr);
       EXPECT_EQ(w.open_resource("Web"), nullptr);
     }},
    {"page DeleteClusterGroup", "the handle stays open",
     [](World& w) {
       const HGROUP group = CreateClusterGroup(w.cluster(), wide("Web").c_str());
       EXPECT_EQ(DeleteClusterGroup(group), kSuccess);
       EXPECT_TRUE(CloseClusterGroup(group));
     }},
    {"page DestroyClusterGroup", "the handle stays open",
     [](World& w) {
       const HGROUP group = CreateClusterGroup(w.cluster(), wide("Web").c_str());
       EXPECT_EQ(DestroyClusterGroup(group), kSuccess);
       EXPECT_TRUE(CloseClusterGroup(group));
     }},
};
INSTANTIATE_TEST_SUITE_P(group_lives, Statements, testing::ValuesIn(kGroupLives));

}  // namespace
}  // namespace clus::test::groups
