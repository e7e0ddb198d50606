// Many groups: by themselves, in chains and fans of dependencies, in sets and in affinity rules.
#include "scene.hpp"

namespace clus::bench {
namespace {

DWORD online(HGROUP group) { return OnlineClusterGroup(group, nullptr); }
DWORD is_online(HGROUP group) { return holds(GetClusterGroupState(group, nullptr, nullptr) == ClusterGroupOnline); }

void list_groups(Scene& s) {
  s.once("ClusterOpenEnum", [&] {
    return read_names(s, ClusterOpenEnum(s.cluster, CLUSTER_ENUM_ALL), ClusterGetEnumCount, ClusterEnum,
                      ClusterCloseEnum);
  });
  s.once("ClusterOpenEnumEx", [&] {
    return read_items<CLUSTER_ENUM_ITEM>(s, ClusterOpenEnumEx(s.cluster, CLUSTER_ENUM_ALL, nullptr),
                                         ClusterGetEnumCountEx, ClusterEnumEx, ClusterCloseEnumEx);
  });
  s.once("ClusterGroupOpenEnumEx", [&] {
    return read_items<CLUSTER_GROUP_ENUM_ITEM>(s, ClusterGroupOpenEnumEx(s.cluster, nullptr, 0, nullptr, 0, 0),
                                               ClusterGroupGetEnumCountEx, ClusterGroupEnumEx, ClusterGroupCloseEnumEx);
  });
}

void move_groups(Scene& s, const std::vector<HGROUP>& all) {
  s.each("MoveClusterGroup to a node", [&](int i) {
    return i % 3 == 0   ? MoveClusterGroup(all[i], s.nodes[1])
           : i % 3 == 1 ? MoveClusterGroupEx(all[i], s.nodes[1], 0, nullptr, 0)
                        : MoveClusterGroupEx2(all[i], s.nodes[1], 0, nullptr, 0, kReason);
  });
  s.each("ClusapiGetOutcome", [&](int i) { return ClusapiGetOutcome(all[i], CLUSAPI_GOAL_ONLINE); });
  s.each("ClusapiGetExplanation", [&](int i) {
    return ClusapiGetExplanation(all[i], CLUSAPI_EXPLAIN_LAST_MOVE, nullptr, s.text.data(), s.room());
  });
  s.each("CancelClusterGroupOperation", [&](int i) {
    const bool is_refused = CancelClusterGroupOperation(all[i], 0) == ERROR_INVALID_STATE;  // the move has ended
    ClusapiGetErrorCause(s.text.data(), s.room());
    return holds(is_refused);
  });
  s.once("drain a node", [&] { return PauseClusterNodeEx(s.nodes[1], TRUE, 0, nullptr); });
  s.once("resume it with failback", [&] { return ResumeClusterNodeEx(s.nodes[1], FailbackGroupsImmediately, 0); });
  s.each("MoveClusterGroup to the best node", [&](int i) { return MoveClusterGroup(all[i], nullptr); });
  s.each("SetClusterGroupNodeList", [&](int i) { return SetClusterGroupNodeListEx(all[i], 3, s.nodes, kReason); });
  s.once("evict a node with its groups", [&] { return EvictClusterNode(s.nodes[2]); });
}

void many_groups(Scene& s) {
  std::vector<HGROUP> all(s.n);
  s.each("CreateClusterGroup", [&](int i) {
    return all[i] = i % 2 ? CreateClusterGroup(s.cluster, s.name("E", i))
                          : CreateClusterGroupEx(s.cluster, s.name("E", i), nullptr);
  });
  s.each("SetClusterGroupName", [&](int i) {
    return i % 2 ? SetClusterGroupName(all[i], s.name("F", i)) : SetClusterGroupNameEx(all[i], s.name("F", i), kReason);
  });
  s.each("DeleteClusterGroup",
         [&](int i) { return i % 2 ? DeleteClusterGroup(all[i]) : DeleteClusterGroupEx(all[i], kReason); });
  all = s.groups("G");
  s.each("OnlineClusterGroup", [&](int i) {
    return i % 3 == 0   ? OnlineClusterGroup(all[i], nullptr)
           : i % 3 == 1 ? OnlineClusterGroupEx(all[i], nullptr, 0, nullptr, 0)
                        : OnlineClusterGroupEx2(all[i], nullptr, 0, nullptr, 0, kReason);
  });
  s.each("open a group and ask for its state", [&](int i) {
    HGROUP one = i % 2 ? OpenClusterGroup(s.cluster, s.name("G", i))
                       : OpenClusterGroupEx(s.cluster, s.name("G", i), GENERIC_ALL, nullptr);
    return holds(GetClusterGroupState(one, s.text.data(), s.room()) == ClusterGroupOnline &&
                 CloseCluster(GetClusterFromGroup(one)) && ClusterRegCloseKey(GetClusterGroupKey(one, KEY_READ)) == 0 &&
                 CloseClusterGroup(one));
  });
  s.each("ClusterGroupOpenEnum", [&](int i) {
    return read_names(s, ClusterGroupOpenEnum(all[i], CLUSTER_GROUP_ENUM_ALL), ClusterGroupGetEnumCount,
                      ClusterGroupEnum, ClusterGroupCloseEnum);
  });
  list_groups(s);
  move_groups(s, all);
  s.each("OfflineClusterGroup", [&](int i) {
    return i % 3 == 0   ? OfflineClusterGroup(all[i])
           : i % 3 == 1 ? OfflineClusterGroupEx(all[i], 0, nullptr, 0)
                        : OfflineClusterGroupEx2(all[i], 0, nullptr, 0, kReason);
  });
  s.each("DestroyClusterGroup",
         [&](int i) { return i % 2 ? DestroyClusterGroup(all[i]) : DestroyClusterGroupEx(all[i], kReason); });
}

void chain_of_groups(Scene& s) {
  HGROUP first = s.group("First");
  const auto all = s.groups("G");
  const auto below = [&](int i) { return i == 0 ? first : all[i - 1]; };
  s.each("AddClusterGroupDependency", [&](int i) {
    return i % 2 ? AddClusterGroupDependency(all[i], below(i)) : AddClusterGroupDependencyEx(all[i], below(i), kReason);
  });
  s.once("start the last, and all before it", [&] { return online(all.back()) | is_online(first); });
  s.each("OfflineClusterGroup", [&](int i) { return OfflineClusterGroup(all[i]); });
  s.each("RemoveClusterGroupDependency", [&](int i) {
    return i % 2 ? RemoveClusterGroupDependency(all[i], below(i))
                 : RemoveClusterGroupDependencyEx(all[i], below(i), kReason);
  });
  s.each("SetGroupDependencyExpression", [&](int i) {  // each depends on the next, so the chain grows at its other end
    PCWSTR next = i + 1 < s.n ? s.name("G", i + 1) : u"First";
    return i % 2 ? SetGroupDependencyExpression(all[i], next) : SetGroupDependencyExpressionEx(all[i], next, kReason);
  });
  s.each("DestroyClusterGroup", [&](int i) { return DestroyClusterGroup(all[i]); });
}

void fan_of_groups(Scene& s) {
  HGROUP one = s.group("One");
  const auto all = s.groups("G");
  s.each("all depend on one", [&](int i) { return AddClusterGroupDependency(all[i], one); });
  s.each("all wait", [&](int i) { return online(all[i]); });
  s.once("start the one, and all follow", [&] { return online(one) | is_online(all.back()); });
  s.each("none depends on it any more", [&](int i) { return RemoveClusterGroupDependency(all[i], one); });
  s.each(
      "one depends on all", [&](int i) { return AddClusterGroupDependency(one, all[i]); }, grows::kList);
  s.each(
      "it depends on none any more", [&](int i) { return RemoveClusterGroupDependency(one, all[i]); }, grows::kList);
  s.once("an expression of all", [&] { return SetGroupDependencyExpression(one, s.all_of("G")); });
}

void one_set(Scene& s) {
  const auto all = s.groups("G");
  HGROUPSET set = CreateClusterGroupSet(s.cluster, u"Set");
  s.each(
      "ClusterAddGroupToGroupSet", [&](int i) { return ClusterAddGroupToGroupSet(set, all[i]); }, grows::kList);
  s.once("GET_GROUPS", [&] {
    return ClusterGroupSetControl(set, nullptr, CLUSCTL_GROUPSET_GET_GROUPS, nullptr, 0, s.text.data(), kRoom,
                                  s.room());
  });
  s.each("OnlineClusterGroup", [&](int i) { return online(all[i]); });
  s.each(
      "ClusterRemoveGroupFromGroupSet",
      [&](int i) {
        return i % 2 ? ClusterRemoveGroupFromGroupSet(all[i]) : ClusterRemoveGroupFromGroupSetEx(all[i], kReason);
      },
      grows::kList);
  ClusterAddGroupToGroupSet(set, s.group("Provider"));
  s.each("AddClusterGroupToGroupSetDependency", [&](int i) {
    return i % 2 ? AddClusterGroupToGroupSetDependency(all[i], set)
                 : AddClusterGroupToGroupSetDependencyEx(all[i], set, kReason);
  });
  s.each("RemoveClusterGroupToGroupSetDependency", [&](int i) {
    return i % 2 ? RemoveClusterGroupToGroupSetDependency(all[i], set)
                 : RemoveClusterGroupToGroupSetDependencyEx(all[i], set, kReason);
  });
  CLUSTER_AVAILABILITY_SET_CONFIG config = {CLUSTER_AVAILABILITY_SET_CONFIG_V1, 5, 3, FALSE};
  HGROUPSET spread = CreateClusterAvailabilitySet(s.cluster, u"Spread", &config);
  s.each(
      "ClusterAddGroupToGroupSetWithDomains",
      [&](int i) {
        return i % 2 ? ClusterAddGroupToGroupSetWithDomains(spread, all[i], i % 3, i % 5)
                     : ClusterAddGroupToGroupSetWithDomainsEx(spread, all[i], i % 3, i % 5, kReason);
      },
      grows::kList);
}

void depend_on_other_cluster(Scene& s, const std::vector<HGROUPSET>& sets) {
  const Scene other(1, [] { return 0.0; });
  ClusterAddGroupToGroupSet(CreateClusterGroupSet(other.cluster, u"Far"), CreateClusterGroup(other.cluster, u"Far"));
  GetClusterInformation(other.cluster, s.text.data(), s.room(), nullptr);
  const Text name = s.text.data();
  s.each("AddCrossClusterGroupSetDependency",
         [&](int i) { return AddCrossClusterGroupSetDependency(sets[i], name.c_str(), u"Far"); });
  s.each("RemoveCrossClusterGroupSetDependency",
         [&](int i) { return RemoveCrossClusterGroupSetDependency(sets[i], name.c_str(), u"Far"); });
}

void chain_of_sets(Scene& s) {
  const auto all = s.groups("G");
  std::vector<HGROUPSET> sets(s.n);
  s.each("CreateClusterGroupSet", [&](int i) { return sets[i] = CreateClusterGroupSet(s.cluster, s.name("S", i)); });
  s.each("OpenClusterGroupSet", [&](int i) {
    HGROUPSET set = OpenClusterGroupSet(s.cluster, s.name("S", i));
    return holds(CloseCluster(GetClusterFromGroupSet(set)) && CloseClusterGroupSet(set));
  });
  s.once("ClusterGroupSetOpenEnum", [&] {
    const auto item = [&](auto list, DWORD i) { return ClusterGroupSetEnum(list, i, s.text.data(), s.room()); };
    return read_list(ClusterGroupSetOpenEnum(s.cluster), ClusterGroupSetGetEnumCount, item, ClusterGroupSetCloseEnum);
  });
  s.each("ClusterAddGroupToGroupSet", [&](int i) { return ClusterAddGroupToGroupSet(sets[i], all[i]); });
  depend_on_other_cluster(s, sets);
  HGROUPSET first = CreateClusterGroupSet(s.cluster, u"First");
  ClusterAddGroupToGroupSet(first, s.group("First"));
  const auto below = [&](int i) { return i == 0 ? first : sets[i - 1]; };
  s.each("AddClusterGroupSetDependency", [&](int i) {
    return i % 2 ? AddClusterGroupSetDependency(sets[i], below(i))
                 : AddClusterGroupSetDependencyEx(sets[i], below(i), kReason);
  });
  s.each(
      "OnlineClusterGroup, which waits", [&](int i) { return online(all[i]); }, grows::kChain);
  s.prepare([&](int i) { return OfflineClusterGroup(all[i]); });
  s.each("RemoveClusterGroupSetDependency", [&](int i) {
    return i % 2 ? RemoveClusterGroupSetDependency(sets[i], below(i))
                 : RemoveClusterGroupSetDependencyEx(sets[i], below(i), kReason);
  });
  s.once("an expression of all", [&] {
    return SetClusterGroupSetDependencyExpression(first, s.all_of("S")) |
           SetClusterGroupSetDependencyExpressionEx(first, u"", kReason);
  });
  s.each("DestroyClusterGroup", [&](int i) { return DestroyClusterGroup(all[i]); });
  s.each("DeleteClusterGroupSet",
         [&](int i) { return i % 2 ? DeleteClusterGroupSet(sets[i]) : DeleteClusterGroupSetEx(sets[i], kReason); });
}

void rules(Scene& s) {
  const auto all = s.groups("G");
  s.each("ClusterCreateAffinityRule",
         [&](int i) { return ClusterCreateAffinityRule(s.cluster, s.name("R", i), CLUS_AFFINITY_RULE_SAME_NODE); });
  s.each("a group for each rule",
         [&](int i) { return ClusterAddGroupToAffinityRule(s.cluster, s.name("R", i), all[i]); });
  s.each("OnlineClusterGroup among many rules", [&](int i) { return online(all[i]); });
  s.each("ClusterRemoveAffinityRule", [&](int i) { return ClusterRemoveAffinityRule(s.cluster, s.name("R", i)); });
  s.prepare([&](int i) { return OfflineClusterGroup(all[i]); });
  ClusterCreateAffinityRule(s.cluster, u"All", CLUS_AFFINITY_RULE_SAME_NODE);
  s.each(
      "all groups for one rule", [&](int i) { return ClusterAddGroupToAffinityRule(s.cluster, u"All", all[i]); },
      grows::kList);
  s.each(
      "OnlineClusterGroup in that rule", [&](int i) { return online(all[i]); }, grows::kRule);
  s.each(
      "ClusterRemoveGroupFromAffinityRule",
      [&](int i) { return ClusterRemoveGroupFromAffinityRule(s.cluster, u"All", all[i]); }, grows::kList);
}

}  // namespace

std::vector<Script> group_scripts() {
  return {{"groups", many_groups}, {"chain of groups", chain_of_groups}, {"fan of groups", fan_of_groups},
          {"one set", one_set},    {"chain of sets", chain_of_sets},     {"rules", rules}};
}

}  // namespace clus::bench
