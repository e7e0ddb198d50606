// Group sets, and groups and sets that depend on each other.
#include "groups.hpp"

namespace clus::test::groups {
namespace {

std::string members(HGROUPSET set) { return joined(output(set, CLUSCTL_GROUPSET_GET_GROUPS)); }
std::string set_id(HGROUPSET set) { return joined(output(set, CLUSCTL_GROUPSET_GET_ID)); }
std::string provider_sets(HGROUPSET set) { return joined(output(set, CLUSCTL_GROUPSET_GET_PROVIDER_GROUPSETS)); }
std::string provider_sets(HGROUP group) { return joined(output(group, CLUSCTL_GROUP_GET_PROVIDER_GROUPSETS)); }
std::string provider_groups(HGROUP group) { return joined(output(group, CLUSCTL_GROUP_GET_PROVIDER_GROUPS)); }

// Returns the groups on which Web depends after each of the expressions was set. There are the groups A, B and "{C}".
std::string providers_after(World& world, std::initializer_list<const char*> expressions) {
  for (const char* name : {"A", "B", "{C}"}) world.group(name);
  const HGROUP web = world.group();
  for (const char* each : expressions) EXPECT_EQ(SetGroupDependencyExpression(web, wide(each).c_str()), kSuccess);
  return provider_groups(web);
}

// Web is to start, and waits for Data, in which Top needs Near or Far. Of Data only Near runs.
struct Waiting {
  explicit Waiting(World& world) : data(world.group("Data")), web(world.group()), top(world.resource(data, "Top")) {
    near_one = world.resource(data, "Near");
    far_one = world.resource(data, "Far");
    EXPECT_EQ(SetClusterResourceDependencyExpression(top, wide("[Near] or [Far]").c_str()), kSuccess);
    EXPECT_EQ(OnlineClusterGroup(data, nullptr), kSuccess);
    EXPECT_EQ(OfflineClusterResource(far_one), kSuccess);
    EXPECT_EQ(OfflineClusterResource(top), kSuccess);
    const HRESOURCE app = world.resource(web);
    EXPECT_EQ(AddClusterGroupDependencyEx(web, data, wide("why").c_str()), kSuccess);
    EXPECT_EQ(OnlineClusterResource(app), kPending);
  }
  bool starts() const {
    return wait_until([this] { return state(web) == ClusterGroupOnline; });
  }
  HGROUP data, web;
  HRESOURCE top, near_one = nullptr, far_one = nullptr;
};

constexpr Statement kGroupSets[] = {
    // ---- sets ----
    {"3.1.4.2.146", "a new set has no groups", [](World& w) { EXPECT_EQ(members(w.set()), ""); }},
    {"3.1.1.1.5", "a set has an id of its own, which stays",
     [](World& w) {
       const HGROUPSET set = w.set();
       const std::string id = set_id(set);
       ASSERT_EQ(ClusterAddGroupToGroupSet(set, w.group()), kSuccess);
       EXPECT_EQ(set_id(set), id);
       EXPECT_NE(set_id(w.set("Other")), id);
     }},
    {"3.1.4.2.147", "a set is opened by its name, and may be changed",
     [](World& w) {
       const HGROUPSET set = w.set();
       const Closing<HGROUPSET> opened(OpenClusterGroupSet(w.cluster(), wide("Set").c_str()));
       ASSERT_EQ(ClusterAddGroupToGroupSet(opened.get(), w.group()), kSuccess);
       EXPECT_EQ(members(set), "Web");
     }},
    {"3.1.4.2.148", "a closed handle is none any more",
     [](World& w) {
       const HGROUPSET set = CreateClusterGroupSet(w.cluster(), wide("Set").c_str());
       ASSERT_TRUE(CloseClusterGroupSet(set));
       EXPECT_EQ(DeleteClusterGroupSet(set), kInvalidHandle);
     }},
    {"3.1.4.2.149", "a deleted set is gone",
     [](World& w) {
       ASSERT_EQ(DeleteClusterGroupSetEx(w.set(), wide("why").c_str()), kSuccess);
       EXPECT_EQ(w.code_of(OpenClusterGroupSet(w.cluster(), wide("Set").c_str())), DWORD{ERROR_GROUPSET_NOT_FOUND});
     }},
    {"page DeleteClusterGroupSet", "a set that has groups is not deleted",
     [](World& w) { EXPECT_NE(DeleteClusterGroupSet(w.filled_set("Set")), kSuccess); }},
    {"3.1.4.2.150", "a set has the groups that were added, on whichever nodes they are",
     [](World& w) {
       const HGROUPSET set = w.set();
       ASSERT_EQ(ClusterAddGroupToGroupSet(set, Role(w, "One", "N1").group), kSuccess);
       ASSERT_EQ(ClusterAddGroupToGroupSet(set, Role(w, "Two", "N2").group), kSuccess);
       EXPECT_EQ(members(set), "One,Two");
     }},
    {"3.1.4.2.151", "a group that is removed from its set is in none, and can join another",
     [](World& w) {
       const HGROUPSET set = w.filled_set("Set");
       ASSERT_EQ(ClusterRemoveGroupFromGroupSetEx(w.open_group("In Set"), wide("why").c_str()), kSuccess);
       EXPECT_EQ(members(set), "");
       EXPECT_EQ(ClusterAddGroupToGroupSet(w.set("Other"), w.open_group("In Set")), kSuccess);
     }},
    {"3.1.4.2.165", "a group is added to the domains that are named",
     [](World& w) {
       CLUSTER_AVAILABILITY_SET_CONFIG config = {CLUSTER_AVAILABILITY_SET_CONFIG_V1, 3, 3, FALSE};
       const Closing<HGROUPSET> set(CreateClusterAvailabilitySet(w.cluster(), wide("Set").c_str(), &config));
       const HGROUP group = w.group();
       ASSERT_EQ(ClusterAddGroupToGroupSetWithDomainsEx(set.get(), group, 1, 2, wide("why").c_str()), kSuccess);
       EXPECT_EQ(as<DWORD>(fixed_value(group, "FaultDomain")), 1U);
       EXPECT_EQ(as<DWORD>(fixed_value(group, "UpdateDomain")), 2U);
     }},
    {"3.1.4.2.162", "the enumeration has every set",
     [](World& w) {
       w.set("One");
       w.set("Two");
       const HGROUPSETENUM list = ClusterGroupSetOpenEnum(w.cluster());
       EXPECT_EQ(ClusterGroupSetGetEnumCount(list), 2U);
       EXPECT_EQ(ClusterGroupSetCloseEnum(list), kSuccess);
     }},
    {"3.1.1.1.5", "every group depends on a global set without being told",
     [](World& w) {
       w.global_set("Global");
       const HGROUP group = w.group();
       w.resource(group);
       EXPECT_EQ(OnlineClusterGroup(group, nullptr), kPending);
     }},

    // ---- dependencies on sets ----
    {"3.1.4.2.153", "a set comes to depend on another",
     [](World& w) {
       const HGROUPSET set = w.filled_set("Set");
       ASSERT_EQ(AddClusterGroupSetDependencyEx(set, w.filled_set("A"), wide("why").c_str()), kSuccess);
       EXPECT_EQ(provider_sets(set), "A");
     }},
    {"3.1.4.2.153", "neither of them may be empty",
     [](World& w) {
       const HGROUPSET filled = w.filled_set("Filled"), empty = w.set();
       EXPECT_EQ(AddClusterGroupSetDependency(filled, empty), kInvalidParameter);
       EXPECT_EQ(AddClusterGroupSetDependency(empty, filled), kInvalidParameter);
     }},
    {"page AddClusterGroupSetDependency", "a set depends on one set only",
     [](World& w) {
       const HGROUPSET set = w.filled_set("Set");
       ASSERT_EQ(AddClusterGroupSetDependency(set, w.filled_set("A")), kSuccess);
       EXPECT_NE(AddClusterGroupSetDependency(set, w.filled_set("B")), kSuccess);
     }},
    {"3.1.4.2.160", "the dependency of a set is removed",
     [](World& w) {
       const HGROUPSET set = w.filled_set("Set"), provider = w.filled_set("A");
       ASSERT_EQ(AddClusterGroupSetDependency(set, provider), kSuccess);
       ASSERT_EQ(RemoveClusterGroupSetDependencyEx(set, provider, wide("why").c_str()), kSuccess);
       EXPECT_EQ(provider_sets(set), "");
     }},
    {"3.1.4.2.159", "an expression names sets by their ids, and its round brackets mean nothing",
     [](World& w) {
       const HGROUPSET set = w.filled_set("Set");
       const std::string text = "([" + set_id(w.filled_set("A")) + "] and [" + set_id(w.filled_set("B")) + "])";
       ASSERT_EQ(SetClusterGroupSetDependencyExpressionEx(set, wide(text).c_str(), wide("why").c_str()), kSuccess);
       EXPECT_EQ(provider_sets(set), "A,B");
     }},
    {"3.1.4.2.159", "an empty expression clears the dependencies of a set",
     [](World& w) {
       const HGROUPSET set = w.filled_set("Set");
       ASSERT_EQ(AddClusterGroupSetDependency(set, w.filled_set("A")), kSuccess);
       ASSERT_EQ(SetClusterGroupSetDependencyExpression(set, wide("").c_str()), kSuccess);
       EXPECT_EQ(provider_sets(set), "");
     }},
    {"3.1.4.2.154", "a group comes to depend on a set",
     [](World& w) {
       const HGROUP group = w.group();
       ASSERT_EQ(AddClusterGroupToGroupSetDependencyEx(group, w.set("A"), wide("why").c_str()), kSuccess);
       EXPECT_EQ(provider_sets(group), "A");
     }},
    {"3.1.4.2.154", "a group depends on one set only",
     [](World& w) {
       const HGROUP group = w.group();
       ASSERT_EQ(AddClusterGroupToGroupSetDependency(group, w.set("A")), kSuccess);
       EXPECT_NE(AddClusterGroupToGroupSetDependency(group, w.set("B")), kSuccess);
     }},
    {"3.1.4.2.161", "the dependency of a group on a set is removed",
     [](World& w) {
       const HGROUP group = w.group();
       const HGROUPSET set = w.set();
       ASSERT_EQ(AddClusterGroupToGroupSetDependency(group, set), kSuccess);
       ASSERT_EQ(RemoveClusterGroupToGroupSetDependencyEx(group, set, wide("why").c_str()), kSuccess);
       EXPECT_EQ(provider_sets(group), "");
     }},

    // ---- dependencies on groups ----
    {"3.1.4.2.157", "an expression replaces the dependencies of a group",
     [](World& w) {
       EXPECT_EQ(providers_after(w, {"[A]", "[B]"}), "B");
     }},
    {"3.1.4.2.157", "round brackets in it mean nothing",
     [](World& w) { EXPECT_EQ(providers_after(w, {"[A] and ([B] and [{C}])"}), "A,B,{C}"); }},
    {"3.1.4.2.157", "its grammar has braces",
     [](World& w) { EXPECT_EQ(providers_after(w, {"{[A] and [{C}]} and [B]"}), "A,{C},B"); }},
    {"3.1.4.2.157", "an empty expression clears them",
     [](World& w) {
       EXPECT_EQ(providers_after(w, {"[A]", ""}), "");
     }},
    {"3.1.4.2.157", "it may name a group by its id",
     [](World& w) {
       const HGROUP group = w.group();
       const std::string text = '[' + joined(output(w.group("A"), CLUSCTL_GROUP_GET_ID)) + ']';
       ASSERT_EQ(SetGroupDependencyExpressionEx(group, wide(text).c_str(), wide("why").c_str()), kSuccess);
       EXPECT_EQ(provider_groups(group), "A");
     }},
    {"3.1.4.2.158", "a group whose dependency is removed waits no longer",
     [](World& w) {
       const Waiting waiting(w);
       ASSERT_EQ(RemoveClusterGroupDependencyEx(waiting.web, waiting.data, wide("why").c_str()), kSuccess);
       EXPECT_EQ(provider_groups(waiting.web), "");
       EXPECT_TRUE(waiting.starts());
     }},
    {"3.1.4.2.46", "a group starts when the top level of its provider is online, whatever is offline below",
     [](World& w) {
       const Waiting waiting(w);
       ASSERT_EQ(RemoveClusterResourceNode(waiting.far_one, w.node(owner(waiting.data))), kSuccess);
       ASSERT_EQ(OnlineClusterResource(waiting.top), kSuccess);
       ASSERT_EQ(state(waiting.far_one), ClusterResourceOffline);
       EXPECT_TRUE(waiting.starts());
     }},
    {"3.1.4.2.46", "it also starts when a change of dependencies makes its provider online",
     [](World& w) {
       const Waiting waiting(w);
       ASSERT_EQ(SetClusterResourceDependencyExpression(waiting.top, wide("").c_str()), kSuccess);
       ASSERT_EQ(OnlineClusterResource(waiting.top), kSuccess);
       ASSERT_EQ(state(waiting.data), ClusterGroupPartialOnline);
       ASSERT_EQ(SetClusterResourceDependencyExpression(waiting.top, wide("[Near] or [Far]").c_str()), kSuccess);
       EXPECT_TRUE(waiting.starts());
     }},
};
INSTANTIATE_TEST_SUITE_P(group_sets, Statements, testing::ValuesIn(kGroupSets));

}  // namespace
}  // namespace clus::test::groups
