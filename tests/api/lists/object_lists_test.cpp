// What groups, resources, resource types and networks have, and in what state they are.
#include "../cluster_fixture.hpp"

namespace clus::test {
namespace {

using Names = std::vector<std::string>;

class ObjectLists : public ClusterTest {
 protected:
  void make(const std::vector<std::string>& nodes = {"N1", "N2"}) {
    Request request("C1", nodes, {{"10.0.0.10", 24}, {"10.1.0.10", 24}});
    cluster_ = create(request);
    ASSERT_NE(cluster_, nullptr) << GetLastError();
  }
  Closing<HGROUP> group(const char* name) { return Closing<HGROUP>(OpenClusterGroup(cluster_.get(), wide(name).c_str())); }
  Closing<HRESOURCE> resource(const char* name) { return Closing<HRESOURCE>(OpenClusterResource(cluster_.get(), wide(name).c_str())); }
  Closing<HNETWORK> network(const char* name) { return Closing<HNETWORK>(OpenClusterNetwork(cluster_.get(), wide(name).c_str())); }
  Closing<HNETINTERFACE> net_interface(const char* name) {
    return Closing<HNETINTERFACE>(OpenClusterNetInterface(cluster_.get(), wide(name).c_str()));
  }

  Cluster cluster_;
};

// The names of a list whose items have types; "N1" or "2:N1" with the type in front when several were asked for.
template <class List, class Count, class Item, class Close>
Names names_in(List list, Count count, Item item, Close close, bool with_type = false) {
  Names names;
  EXPECT_NE(list, nullptr) << GetLastError();
  if (!list) return names;
  for (DWORD index = 0;; ++index) {
    WCHAR name[128];
    DWORD type = 0, capacity = 128;
    const DWORD status = item(list, index, &type, name, &capacity);
    if (status == ERROR_NO_MORE_ITEMS) break;
    EXPECT_EQ(status, DWORD{ERROR_SUCCESS});
    if (status != ERROR_SUCCESS) break;
    names.push_back((with_type ? std::to_string(type) + ":" : "") + narrow(name));
  }
  EXPECT_EQ(count(list), names.size());
  EXPECT_EQ(close(list), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(close(list), DWORD{ERROR_INVALID_HANDLE});
  return names;
}

Names of_group(HGROUP group, DWORD types) {
  return names_in(ClusterGroupOpenEnum(group, types), ClusterGroupGetEnumCount, ClusterGroupEnum, ClusterGroupCloseEnum);
}
Names of_resource(HRESOURCE resource, DWORD types, bool with_type = false) {
  return names_in(ClusterResourceOpenEnum(resource, types), ClusterResourceGetEnumCount, ClusterResourceEnum,
                  ClusterResourceCloseEnum, with_type);
}
Names of_type(const Cluster& cluster, const char* type, DWORD types) {
  return names_in(ClusterResourceTypeOpenEnum(cluster.get(), wide(type).c_str(), types), ClusterResourceTypeGetEnumCount,
                  ClusterResourceTypeEnum, ClusterResourceTypeCloseEnum);
}
Names of_network(HNETWORK network) {
  return names_in(ClusterNetworkOpenEnum(network, CLUSTER_NETWORK_ENUM_ALL), ClusterNetworkGetEnumCount, ClusterNetworkEnum,
                  ClusterNetworkCloseEnum);
}

Names interfaces(const Cluster& cluster, const char* node, const char* network) {
  const Text node_text = wide(node ? node : ""), network_text = wide(network ? network : "");
  HNETINTERFACEENUM list = ClusterNetInterfaceOpenEnum(cluster.get(), node ? node_text.c_str() : nullptr,
                                                       network ? network_text.c_str() : nullptr);
  Names names;
  if (!list) return {std::to_string(GetLastError())};
  for (DWORD index = 0;; ++index) {
    WCHAR name[128];
    DWORD capacity = 128;
    if (ClusterNetInterfaceEnum(list, index, name, &capacity) != ERROR_SUCCESS) break;
    names.push_back(narrow(name));
  }
  EXPECT_EQ(ClusterNetInterfaceCloseEnum(list), DWORD{ERROR_SUCCESS});
  return names;
}

TEST_F(ObjectLists, core_group_contains_the_addresses_and_the_name) {
  make();
  EXPECT_EQ(of_group(group("Cluster Group").get(), CLUSTER_GROUP_ENUM_CONTAINS),
            (Names{"Cluster IP Address", "Cluster IP Address 10.1.0.10", "Cluster Name"}));
  EXPECT_EQ(of_group(group("Cluster Group").get(), CLUSTER_GROUP_ENUM_NODES), Names{});      // none is preferred
  EXPECT_EQ(of_group(group("Available Storage").get(), CLUSTER_GROUP_ENUM_ALL), Names{});
}

TEST_F(ObjectLists, name_depends_on_the_addresses_which_it_is_told_by) {
  make();
  EXPECT_EQ(of_resource(resource("Cluster Name").get(), CLUSTER_RESOURCE_ENUM_DEPENDS),
            (Names{"Cluster IP Address", "Cluster IP Address 10.1.0.10"}));
  EXPECT_EQ(of_resource(resource("Cluster IP Address").get(), CLUSTER_RESOURCE_ENUM_PROVIDES), Names{"Cluster Name"});
  EXPECT_EQ(of_resource(resource("Cluster IP Address").get(), CLUSTER_RESOURCE_ENUM_DEPENDS), Names{});
}

TEST_F(ObjectLists, resource_may_run_everywhere_unless_it_says_otherwise) {
  make();
  EXPECT_EQ(of_resource(resource("Cluster Name").get(), CLUSTER_RESOURCE_ENUM_NODES), (Names{"N1", "N2"}));
}

TEST_F(ObjectLists, all_of_a_resource_come_with_their_types) {
  make();
  EXPECT_EQ(of_resource(resource("Cluster IP Address 10.1.0.10").get(), CLUSTER_RESOURCE_ENUM_ALL, true),
            (Names{"2:Cluster Name", "4:N1", "4:N2"}));
}

TEST_F(ObjectLists, length_of_a_resources_item_is_told_without_a_buffer) {
  make();
  HRESENUM list = ClusterResourceOpenEnum(resource("Cluster IP Address").get(), CLUSTER_RESOURCE_ENUM_PROVIDES);
  ASSERT_NE(list, nullptr);
  DWORD type = 0, count = 0;
  EXPECT_EQ(ClusterResourceEnum(list, 0, &type, nullptr, &count), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(count, 12u);
  ClusterResourceCloseEnum(list);
}

TEST_F(ObjectLists, type_tells_its_resources_in_any_case) {
  make();
  EXPECT_EQ(of_type(cluster_, "ip address", CLUSTER_RESOURCE_TYPE_ENUM_RESOURCES),
            (Names{"Cluster IP Address", "Cluster IP Address 10.1.0.10"}));
  EXPECT_EQ(of_type(cluster_, "Generic Service", CLUSTER_RESOURCE_TYPE_ENUM_ALL), (Names{"N1", "N2"}));
  SetLastError(kUntouched);
  EXPECT_EQ(ClusterResourceTypeOpenEnum(cluster_.get(), wide("no such type").c_str(), CLUSTER_RESOURCE_TYPE_ENUM_ALL), nullptr);
  EXPECT_EQ(GetLastError(), DWORD{ERROR_CLUSTER_RESOURCE_TYPE_NOT_FOUND});
}

TEST_F(ObjectLists, interfaces_of_a_network_of_a_node_of_both) {
  make();
  EXPECT_EQ(of_network(network("Cluster Network 1").get()), (Names{"N1 - Ethernet", "N2 - Ethernet"}));
  EXPECT_EQ(interfaces(cluster_, nullptr, nullptr),
            (Names{"N1 - Ethernet", "N1 - Ethernet 2", "N2 - Ethernet", "N2 - Ethernet 2"}));
  EXPECT_EQ(interfaces(cluster_, "n2", nullptr), (Names{"N2 - Ethernet", "N2 - Ethernet 2"}));
  EXPECT_EQ(interfaces(cluster_, "N2", "cluster network 2"), (Names{"N2 - Ethernet 2"}));
  EXPECT_EQ(interfaces(cluster_, "N9", nullptr), Names{std::to_string(ERROR_CLUSTER_NODE_NOT_FOUND)});
  EXPECT_EQ(interfaces(cluster_, nullptr, "No"), Names{std::to_string(ERROR_CLUSTER_NETWORK_NOT_FOUND)});
}

TEST_F(ObjectLists, unknown_types_are_refused) {
  make();
  const auto core = group("Cluster Group");
  const auto name = resource("Cluster Name");
  const auto net = network("Cluster Network 1");
  for (const DWORD types : {DWORD{0}, DWORD{0x100}, DWORD{0xFFFFFFFF}}) {
    SetLastError(kUntouched);
    EXPECT_EQ(ClusterResourceOpenEnum(name.get(), types), nullptr);
    EXPECT_EQ(GetLastError(), DWORD{ERROR_INVALID_PARAMETER});
  }
  EXPECT_EQ(ClusterNetworkOpenEnum(net.get(), 0), nullptr);
  EXPECT_EQ(ClusterGroupOpenEnum(core.get(), 0), nullptr);
  EXPECT_EQ(ClusterResourceTypeOpenEnum(cluster_.get(), wide("IP Address").c_str(), 0), nullptr);
}

TEST_F(ObjectLists, handles_of_another_kind_are_refused) {
  make();
  const auto name = resource("Cluster Name");
  SetLastError(kUntouched);
  EXPECT_EQ(ClusterGroupOpenEnum(reinterpret_cast<HGROUP>(name.get()), CLUSTER_GROUP_ENUM_ALL), nullptr);
  EXPECT_EQ(GetLastError(), DWORD{ERROR_INVALID_HANDLE});
  EXPECT_EQ(ClusterGroupGetEnumCount(reinterpret_cast<HGROUPENUM>(name.get())), 0u);
  EXPECT_EQ(GetClusterGroupState(reinterpret_cast<HGROUP>(name.get()), nullptr, nullptr), ClusterGroupStateUnknown);
  EXPECT_EQ(GetClusterNetworkState(nullptr), ClusterNetworkStateUnknown);
  EXPECT_EQ(GetClusterNetInterfaceState(nullptr), ClusterNetInterfaceStateUnknown);
  EXPECT_EQ(GetClusterResourceState(nullptr, nullptr, nullptr, nullptr, nullptr), ClusterResourceStateUnknown);
}

TEST_F(ObjectLists, states_of_a_healthy_cluster) {
  make();
  WCHAR node[16], name[32];
  DWORD node_count = 16, name_count = 32;
  SetLastError(kUntouched);
  EXPECT_EQ(GetClusterGroupState(group("Cluster Group").get(), node, &node_count), ClusterGroupOnline);
  EXPECT_EQ(narrow(node), "N1");
  EXPECT_EQ(node_count, 2u);
  EXPECT_EQ(GetClusterGroupState(group("Available Storage").get(), nullptr, nullptr), ClusterGroupOffline);
  node_count = 16;
  EXPECT_EQ(GetClusterResourceState(resource("Cluster Name").get(), node, &node_count, name, &name_count), ClusterResourceOnline);
  EXPECT_EQ(narrow(node) + " " + narrow(name), "N1 Cluster Group");
  EXPECT_EQ(GetClusterNetworkState(network("Cluster Network 1").get()), ClusterNetworkUp);
  EXPECT_EQ(GetClusterNetInterfaceState(net_interface("N1 - Ethernet").get()), ClusterNetInterfaceUp);
  EXPECT_EQ(GetLastError(), kUntouched);
}

TEST_F(ObjectLists, states_where_a_node_is_down_and_a_resource_has_failed) {
  configure(R"({"scenario": {"nodes": {"N2": {"phase": "StartingClusSvc", "unreachable": true}},
                             "resources": {"Cluster IP Address": {"status": 5057}}},
                "timeouts": {"retry_ms": 1, "retries": 1, "grace_ms": 60000, "rejoin_ms": 600000,
                             "online_ms": 0, "offline_ms": 0}})");
  make({"N1", "N2", "N3"});
  EXPECT_EQ(GetClusterResourceState(resource("Cluster IP Address").get(), nullptr, nullptr, nullptr, nullptr), ClusterResourceFailed);
  EXPECT_EQ(GetClusterGroupState(group("Cluster Group").get(), nullptr, nullptr), ClusterGroupFailed);
  EXPECT_EQ(GetClusterNetInterfaceState(net_interface("N2 - Ethernet").get()), ClusterNetInterfaceUnavailable);
  EXPECT_EQ(GetClusterNetworkState(network("Cluster Network 1").get()), ClusterNetworkUp);
}

TEST_F(ObjectLists, too_small_a_buffer_for_a_state_tells_both_lengths) {
  make();
  const auto name = resource("Cluster Name");
  WCHAR node[2] = {'?', '?'}, group_name[4] = {'?'};
  DWORD node_count = 2, group_count = 4;
  SetLastError(kUntouched);
  EXPECT_EQ(GetClusterResourceState(name.get(), node, &node_count, group_name, &group_count), ClusterResourceStateUnknown);
  EXPECT_EQ(GetLastError(), DWORD{ERROR_MORE_DATA});
  EXPECT_EQ(node_count, 2u);
  EXPECT_EQ(group_count, 13u);
  EXPECT_EQ(group_name[0], '?');
  DWORD probed = 0;
  EXPECT_EQ(GetClusterGroupState(group("Cluster Group").get(), nullptr, &probed), ClusterGroupOnline);   // a probe is a success
  EXPECT_EQ(probed, 2u);
  EXPECT_EQ(GetClusterGroupState(group("Cluster Group").get(), node, nullptr), ClusterGroupStateUnknown);
  EXPECT_EQ(GetLastError(), DWORD{ERROR_INVALID_PARAMETER});
}

TEST_F(ObjectLists, id_of_a_network_is_that_of_the_list) {
  make();
  const auto net = network("Cluster Network 1");
  WCHAR id[64];
  DWORD count = 64;
  ASSERT_EQ(GetClusterNetworkId(net.get(), id, &count), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(count, 36u);
  const Closing<HNETWORK> by_id(OpenClusterNetwork(cluster_.get(), id));
  EXPECT_NE(by_id, nullptr);
  count = 10;
  EXPECT_EQ(GetClusterNetworkId(net.get(), id, &count), DWORD{ERROR_MORE_DATA});
  EXPECT_EQ(GetClusterNetworkId(net.get(), id, nullptr), DWORD{ERROR_INVALID_PARAMETER});
}

TEST_F(ObjectLists, new_name_is_seen_by_everybody_and_taken) {
  make();
  const auto core = group("Cluster Group");
  SetLastError(kUntouched);
  EXPECT_EQ(SetClusterGroupName(core.get(), wide("Core").c_str()), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(SetClusterResourceNameEx(resource("Cluster Name").get(), wide("Name").c_str(), wide("tidy").c_str()), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(SetClusterNetworkName(network("Cluster Network 1").get(), wide("Front").c_str()), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(listed(cluster_, CLUSTER_ENUM_GROUP), (Names{"Available Storage", "Core"}));
  EXPECT_EQ(listed(cluster_, CLUSTER_ENUM_NETWORK), (Names{"Cluster Network 2", "Front"}));
  EXPECT_EQ(of_group(core.get(), CLUSTER_GROUP_ENUM_CONTAINS), (Names{"Cluster IP Address", "Cluster IP Address 10.1.0.10", "Name"}));
  EXPECT_EQ(group("Cluster Group"), nullptr);
  EXPECT_EQ(SetClusterGroupName(core.get(), wide("available storage").c_str()), DWORD{ERROR_ALREADY_EXISTS});
  EXPECT_EQ(SetClusterGroupName(core.get(), wide("CORE").c_str()), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(SetClusterGroupName(core.get(), wide("").c_str()), DWORD{ERROR_INVALID_NAME});
  EXPECT_EQ(SetClusterGroupName(core.get(), wide(std::string(261, 'x')).c_str()), DWORD{ERROR_INVALID_NAME});
  EXPECT_EQ(SetClusterGroupName(core.get(), wide("Co\u200Bre").c_str()), DWORD{ERROR_INVALID_NAME});
  EXPECT_EQ(SetClusterGroupName(core.get(), wide("Co\u202Ere").c_str()), DWORD{ERROR_INVALID_NAME});
  EXPECT_EQ(SetClusterGroupName(core.get(), nullptr), DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(SetClusterGroupName(nullptr, wide("x").c_str()), DWORD{ERROR_INVALID_HANDLE});
}

std::string expression_of(HRESOURCE resource) {
  WCHAR text[512];
  DWORD count = 512;
  const DWORD status = GetClusterResourceDependencyExpression(resource, text, &count);
  return status == ERROR_SUCCESS ? narrow(text) : std::to_string(status);
}

TEST_F(ObjectLists, dependencies_are_set_asked_for_and_taken_away) {
  make();
  const auto name = resource("Cluster Name"), first = resource("Cluster IP Address"), second = resource("Cluster IP Address 10.1.0.10");
  const std::string either = expression_of(name.get());
  EXPECT_EQ(either.size(), 2 * 38 + 6u);                       // two ids in brackets with " or " between, in round ones
  DWORD count = 0;
  EXPECT_EQ(GetClusterResourceDependencyExpression(name.get(), nullptr, &count), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(count, either.size());
  WCHAR small[8];
  count = 8;
  EXPECT_EQ(GetClusterResourceDependencyExpression(name.get(), small, &count), DWORD{ERROR_MORE_DATA});

  OfflineClusterResource(name.get());                          // an alternative that is in use stays
  ASSERT_TRUE(wait_until([&] { return GetClusterResourceState(name.get(), nullptr, nullptr, nullptr, nullptr) == ClusterResourceOffline; }));
  EXPECT_EQ(RemoveClusterResourceDependency(name.get(), second.get()), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(RemoveClusterResourceDependency(name.get(), second.get()), DWORD{ERROR_DEPENDENCY_NOT_FOUND});
  EXPECT_EQ(of_resource(name.get(), CLUSTER_RESOURCE_ENUM_DEPENDS), Names{"Cluster IP Address"});
  EXPECT_EQ(AddClusterResourceDependency(name.get(), second.get()), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(AddClusterResourceDependency(name.get(), second.get()), DWORD{ERROR_DEPENDENCY_ALREADY_EXISTS});
  EXPECT_EQ(AddClusterResourceDependency(first.get(), name.get()), DWORD{ERROR_CIRCULAR_DEPENDENCY});
  EXPECT_EQ(AddClusterResourceDependency(nullptr, name.get()), DWORD{ERROR_INVALID_HANDLE});
  EXPECT_EQ(AddClusterResourceDependency(name.get(), nullptr), DWORD{ERROR_INVALID_HANDLE});
  EXPECT_EQ(SetClusterResourceDependencyExpression(name.get(), wide("[Cluster IP Address] or [Cluster IP Address 10.1.0.10]").c_str()),
            DWORD{ERROR_SUCCESS});
  EXPECT_EQ(expression_of(name.get()), either);
  EXPECT_EQ(SetClusterResourceDependencyExpression(name.get(), wide("a b").c_str()), DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(SetClusterResourceDependencyExpression(name.get(), nullptr), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(expression_of(name.get()), "");
}

TEST_F(ObjectLists, refused_dependency_has_a_reason) {
  make();
  const auto name = resource("Cluster Name"), first = resource("Cluster IP Address"), second = resource("Cluster IP Address 10.1.0.10");
  SetLastError(kUntouched);
  EXPECT_TRUE(CanResourceBeDependent(first.get(), second.get()));
  EXPECT_EQ(GetLastError(), kUntouched);
  EXPECT_FALSE(CanResourceBeDependent(first.get(), name.get()));
  EXPECT_EQ(GetLastError(), DWORD{ERROR_CIRCULAR_DEPENDENCY});
  EXPECT_FALSE(CanResourceBeDependent(first.get(), nullptr));
  EXPECT_EQ(GetLastError(), DWORD{ERROR_INVALID_HANDLE});
}

TEST_F(ObjectLists, network_name_of_what_depends_on_one) {
  make();
  const auto name = resource("Cluster Name"), first = resource("Cluster IP Address");
  WCHAR text[16];
  DWORD count = 16;
  EXPECT_FALSE(GetClusterResourceNetworkName(first.get(), text, &count));
  EXPECT_EQ(GetLastError(), DWORD{ERROR_DEPENDENCY_NOT_FOUND});
  ASSERT_EQ(SetClusterResourceDependencyExpression(name.get(), nullptr), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(AddClusterResourceDependency(first.get(), name.get()), DWORD{ERROR_RESOURCE_ONLINE}) << "which would stop for it";
  (void)OfflineClusterResource(first.get());
  ASSERT_TRUE(wait_until([&] { return GetClusterResourceState(first.get(), nullptr, nullptr, nullptr, nullptr) == ClusterResourceOffline; }));
  ASSERT_EQ(AddClusterResourceDependency(first.get(), name.get()), DWORD{ERROR_SUCCESS});
  SetLastError(kUntouched);
  EXPECT_TRUE(GetClusterResourceNetworkName(first.get(), text, &count));
  EXPECT_EQ(narrow(text), "C1");
  EXPECT_EQ(count, 2u);
  EXPECT_EQ(GetLastError(), kUntouched);
  count = 2;
  EXPECT_FALSE(GetClusterResourceNetworkName(first.get(), text, &count));
  EXPECT_EQ(GetLastError(), DWORD{ERROR_MORE_DATA});
}

TEST_F(ObjectLists, resources_of_two_clusters_do_not_go_together) {
  make();
  Request other("C2", {"M1"}, {{"10.9.0.10", 24}});
  const Cluster second = create(other);
  const Closing<HRESOURCE> theirs(OpenClusterResource(second.get(), wide("Cluster IP Address").c_str()));
  const auto ours = resource("Cluster Name");
  EXPECT_EQ(AddClusterResourceDependency(ours.get(), theirs.get()), DWORD{ERROR_INVALID_PARAMETER});
}

TEST_F(ObjectLists, nothing_is_renamed_through_a_handle_for_reading) {
  make();
  DWORD granted = 0;
  const Closing<HGROUP> reading(OpenClusterGroupEx(cluster_.get(), wide("Cluster Group").c_str(), GENERIC_READ, &granted));
  ASSERT_NE(reading, nullptr);
  EXPECT_EQ(SetClusterGroupName(reading.get(), wide("Core").c_str()), DWORD{ERROR_ACCESS_DENIED});
}

TEST_F(ObjectLists, of_a_destroyed_cluster_say_so) {
  make();
  const auto core = group("Cluster Group");
  ASSERT_EQ(destroy(cluster_), DWORD{ERROR_SUCCESS});
  SetLastError(kUntouched);
  EXPECT_EQ(ClusterGroupOpenEnum(core.get(), CLUSTER_GROUP_ENUM_ALL), nullptr);
  EXPECT_EQ(GetLastError(), DWORD{RPC_S_SERVER_UNAVAILABLE});
  EXPECT_EQ(GetClusterGroupState(core.get(), nullptr, nullptr), ClusterGroupStateUnknown);
}

}  // namespace
}  // namespace clus::test
