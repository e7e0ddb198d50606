// What the enumerations list.
#include <algorithm>

#include "any_object.hpp"

namespace clus::test {
namespace {

using Strings = std::vector<std::string>;
using Typed = std::vector<std::pair<DWORD, std::string>>;

constexpr auto kInternalNetworks = static_cast<DWORD>(CLUSTER_ENUM_INTERNAL_NETWORK);
constexpr DWORD kUnknownBit = 0x100;

// Reads a list to its end, and closes it.
template <class Handle, class Item, class Close>
Typed read_typed(Handle list, Item item, Close close) {
  EXPECT_NE(list, nullptr) << GetLastError();
  Typed items;
  WCHAR name[300];
  for (DWORD index = 0, type = 0, cch = 300; item(list, index, &type, name, &cch) == kSuccess; ++index, cch = 300)
    items.emplace_back(type, narrow(name));
  close(list);
  return items;
}

Typed typed_items(HCLUSTER it, DWORD types) {
  return read_typed(ClusterOpenEnum(it, types), ClusterEnum, ClusterCloseEnum);
}
Typed typed_items(HNODE it, DWORD types) {
  return read_typed(ClusterNodeOpenEnum(it, types), ClusterNodeEnum, ClusterNodeCloseEnum);
}
Typed typed_items(HGROUP it, DWORD types) {
  return read_typed(ClusterGroupOpenEnum(it, types), ClusterGroupEnum, ClusterGroupCloseEnum);
}
Typed typed_items(HRESOURCE it, DWORD types) {
  return read_typed(ClusterResourceOpenEnum(it, types), ClusterResourceEnum, ClusterResourceCloseEnum);
}
Typed typed_items(HNETWORK it, DWORD types) {
  return read_typed(ClusterNetworkOpenEnum(it, types), ClusterNetworkEnum, ClusterNetworkCloseEnum);
}
struct TypeIn {
  HCLUSTER cluster;
  const char* name;
};
Typed typed_items(TypeIn it, DWORD types) {
  return read_typed(ClusterResourceTypeOpenEnum(it.cluster, wide(it.name).c_str(), types), ClusterResourceTypeEnum,
                    ClusterResourceTypeCloseEnum);
}

template <class Owner>
Strings names(Owner owner, DWORD types) {
  Strings all;
  for (const auto& [type, name] : typed_items(owner, types)) all.push_back(name);
  return all;
}

bool has(const Strings& all, std::string_view name) { return std::find(all.begin(), all.end(), name) != all.end(); }

// Room for an item of an Ex enumeration, with all that lies behind it.
template <class Item>
struct Room {
  // Reads the item of this name, and closes the list.
  template <class Handle, class Read, class Close>
  Room(Handle list, Read read, Close close, std::string_view name) {
    EXPECT_NE(list, nullptr) << GetLastError();
    bool found = false;
    for (DWORD index = 0, cb = kBytes; !found && read(list, index, item, &cb) == kSuccess; ++index, cb = kBytes)
      found = narrow(item->lpszName) == name;
    EXPECT_TRUE(found) << name;
    close(list);
  }
  Room(const Room&) = delete;
  Room& operator=(const Room&) = delete;
  const Item* operator->() const { return item; }

  AnyObject::Properties properties() const { return decode(item->pProperties, item->cbProperties); }
  AnyObject::Properties read_only() const { return decode(item->pRoProperties, item->cbRoProperties); }
  static AnyObject::Properties decode(const void* list, DWORD cb) {
    return cb == 0 ? AnyObject::Properties() : AnyObject::decode({static_cast<const char*>(list), cb});
  }

  static constexpr DWORD kBytes = 16'384;
  std::vector<std::uint64_t> words = std::vector<std::uint64_t>(kBytes / sizeof(std::uint64_t));
  Item* item = reinterpret_cast<Item*>(words.data());
};

Room<CLUSTER_ENUM_ITEM> item_ex(World& w, DWORD types, std::string_view name) {
  return {ClusterOpenEnumEx(w.cluster(), types, nullptr), ClusterEnumEx, ClusterCloseEnumEx, name};
}
Room<CLUSTER_ENUM_ITEM> item_ex(HNODE node, DWORD types, std::string_view name) {
  return {ClusterNodeOpenEnumEx(node, types, nullptr), ClusterNodeEnumEx, ClusterNodeCloseEnumEx, name};
}

template <class Open>
auto open_described(World& w, Open open, const Strings& properties, const Strings& read_only) {
  const auto joined = [](const Strings& all) {
    Text text;
    for (const auto& each : all) text += wide(each) + WCHAR{0};
    return all.empty() ? text : text + WCHAR{0};
  };
  const Text some = joined(properties), others = joined(read_only);
  return open(w.cluster(), some.data(), static_cast<DWORD>(some.size() * sizeof(WCHAR)), others.data(),
              static_cast<DWORD>(others.size() * sizeof(WCHAR)), 0);
}
Room<CLUSTER_GROUP_ENUM_ITEM> core_group(World& w, const Strings& properties = {}, const Strings& read_only = {}) {
  return {open_described(w, ClusterGroupOpenEnumEx, properties, read_only), ClusterGroupEnumEx, ClusterGroupCloseEnumEx,
          "Cluster Group"};
}
Room<CLUSTER_RESOURCE_ENUM_ITEM> core_name(World& w, const Strings& properties = {}, const Strings& read_only = {}) {
  return {open_described(w, ClusterResourceOpenEnumEx, properties, read_only), ClusterResourceEnumEx,
          ClusterResourceCloseEnumEx, "Cluster Name"};
}

// C2 has three networks.
struct ThreeNetworks {
  ThreeNetworks() {
    Request request("C2", {"M1"}, {{"10.1.0.10", 24}, {"10.2.0.10", 24}, {"10.3.0.10", 24}});
    cluster = create(request);
  }
  // By the registry, which takes a role although addresses use the network.
  void set(int network, const char* property, DWORD value) const {
    const Network it(OpenClusterNetwork(cluster.get(), wide("Cluster Network " + std::to_string(network)).c_str()));
    set_value(Key(GetClusterNetworkKey(it.get(), KEY_ALL_ACCESS)), property, value);
  }
  Cluster cluster;
};

Strings interfaces(HCLUSTER cluster, const char* node, const char* network) {
  const auto item = [](HNETINTERFACEENUM list, DWORD index, LPDWORD, LPWSTR name, LPDWORD cch) {
    return ClusterNetInterfaceEnum(list, index, name, cch);
  };
  const auto list = ClusterNetInterfaceOpenEnum(cluster, node ? wide(node).c_str() : nullptr,
                                                network ? wide(network).c_str() : nullptr);
  Strings all;
  for (const auto& [type, name] : read_typed(list, item, ClusterNetInterfaceCloseEnum)) all.push_back(name);
  return all;
}

const Strings kNodeNames{"N1", "N2", "N3"}, kInterfaceNames{"N1 - Ethernet", "N2 - Ethernet", "N3 - Ethernet"};

constexpr Statement kOfCluster[] = {
    {"3.1.4.2.8", "the nodes are listed, also those that are down",
     [](World& w) {
       World::lose("N3");
       EXPECT_EQ(names(w.cluster(), CLUSTER_ENUM_NODE), kNodeNames);
     }},
    {"3.1.4.2.8", "the resource types are listed by their names, not their display names",
     [](World& w) {
       ASSERT_EQ(CreateClusterResourceType(w.cluster(), wide("Own").c_str(), wide("Shown").c_str(),
                                           wide("own.dll").c_str(), 1'000, 2'000),
                 kSuccess);
       EXPECT_TRUE(has(names(w.cluster(), CLUSTER_ENUM_RESTYPE), "Own"));
     }},
    {"3.1.4.2.8", "the resources are listed",
     [](World& w) {
       EXPECT_EQ(names(w.cluster(), CLUSTER_ENUM_RESOURCE),
                 (Strings{"Cluster Disk 1", "Cluster Disk 2", "Cluster IP Address", "Cluster Name"}));
     }},
    {"3.1.4.2.8", "the groups are listed",
     [](World& w) {
       w.group();
       EXPECT_EQ(names(w.cluster(), CLUSTER_ENUM_GROUP), (Strings{"Available Storage", "Cluster Group", "Web"}));
     }},
    {"3.1.4.2.8", "the networks are listed",
     [](World& w) { EXPECT_EQ(names(w.cluster(), CLUSTER_ENUM_NETWORK), Strings{"Cluster Network 1"}); }},
    {"3.1.4.2.8", "the interfaces are listed",
     [](World& w) { EXPECT_EQ(names(w.cluster(), CLUSTER_ENUM_NETINTERFACE), kInterfaceNames); }},
    {"3.1.4.2.8", "the internal networks are those of the roles 1 and 3",
     [](World&) {
       const ThreeNetworks three;
       three.set(1, "Role", ClusterNetworkRoleInternalUse);
       three.set(2, "Role", ClusterNetworkRoleNone);
       EXPECT_EQ(names(three.cluster.get(), kInternalNetworks), (Strings{"Cluster Network 1", "Cluster Network 3"}));
     }},
    {"page ClusterOpenEnum", "of the internal networks, the preferred one comes first",
     [](World&) {
       const ThreeNetworks three;
       three.set(3, "Metric", 100);
       three.set(2, "Metric", 200);
       EXPECT_EQ(names(three.cluster.get(), kInternalNetworks),
                 (Strings{"Cluster Network 3", "Cluster Network 2", "Cluster Network 1"}));
     }},
    {"3.1.4.2.8", "the disks that are shared volumes are listed",
     [](World& w) {
       w.volume();
       EXPECT_EQ(names(w.cluster(), CLUSTER_ENUM_SHARED_VOLUME_RESOURCE), Strings{"Cluster Disk 1"});
     }},
    {"3.1.4.2.8", "in a list of several types, each item tells its own",
     [](World& w) {
       EXPECT_EQ(typed_items(w.cluster(), CLUSTER_ENUM_NODE | CLUSTER_ENUM_NETWORK),
                 (Typed{{1, "N1"}, {1, "N2"}, {1, "N3"}, {0x10, "Cluster Network 1"}}));
     }},
    {"page ClusterEnum", "the length of a name is told in characters, without the terminator",
     [](World& w) {
       const Closing<HCLUSENUM> list(ClusterOpenEnum(w.cluster(), CLUSTER_ENUM_NODE));
       WCHAR name[3];
       DWORD type = 0, cch = 3;
       EXPECT_EQ(ClusterEnum(list.get(), 0, &type, name, &cch), kSuccess);
       EXPECT_EQ(cch, 2U);
     }},
    {"3.1.4.2.124", "each item has the id that the object tells by its control code",
     [](World& w) {
       const auto id = [&](DWORD type, const char* name) { return narrow(item_ex(w, type, name)->lpszId); };
       EXPECT_EQ(id(CLUSTER_ENUM_NODE, "N2"), AnyObject(w.node("N2")).id());
       EXPECT_EQ(id(CLUSTER_ENUM_RESOURCE, "Cluster Disk 1"), AnyObject(w.disk()).id());
       EXPECT_EQ(id(CLUSTER_ENUM_GROUP, "Cluster Group"), AnyObject(w.open_group("Cluster Group")).id());
       EXPECT_EQ(id(CLUSTER_ENUM_NETWORK, "Cluster Network 1"), AnyObject(w.network()).id());
       EXPECT_EQ(id(CLUSTER_ENUM_NETINTERFACE, "N1 - Ethernet"), AnyObject(w.net_interface()).id());
     }},
    {"3.1.4.2.124", "an internal network has the id of the network",
     [](World& w) {
       EXPECT_EQ(narrow(item_ex(w, kInternalNetworks, "Cluster Network 1")->lpszId), AnyObject(w.network()).id());
     }},
    {"3.1.4.2.124", "the id of a resource type is empty",
     [](World& w) { EXPECT_EQ(narrow(item_ex(w, CLUSTER_ENUM_RESTYPE, "IP Address")->lpszId), ""); }},
    {"page CLUSTER_ENUM_ITEM", "an item has its version, its type, and the sizes of its texts in bytes",
     [](World& w) {
       const auto node = item_ex(w, CLUSTER_ENUM_ALL, "N2");
       EXPECT_EQ((std::vector{node->dwVersion, node->dwType, node->cbId, node->cbName}),
                 (std::vector<DWORD>{CLUSTER_ENUM_ITEM_VERSION, CLUSTER_ENUM_NODE, 4, 6}));
     }},
    {"page ClusterGroupSetEnum", "the group sets are listed",
     [](World& w) {
       w.set("Early");
       const auto item = [](HGROUPSETENUM list, DWORD index, LPDWORD, LPWSTR name, LPDWORD cch) {
         return ClusterGroupSetEnum(list, index, name, cch);
       };
       const Typed sets = read_typed(ClusterGroupSetOpenEnum(w.cluster()), item, ClusterGroupSetCloseEnum);
       EXPECT_EQ(std::count(sets.begin(), sets.end(), Typed::value_type{0, "Early"}), 1);
     }},
    {"page ClusterNetInterfaceOpenEnum", "a node and a network each narrow the interfaces down, unless they are null",
     [](World& w) {
       EXPECT_EQ(interfaces(w.cluster(), nullptr, nullptr), kInterfaceNames);
       EXPECT_EQ(interfaces(w.cluster(), "N2", nullptr), Strings{"N2 - Ethernet"});
       EXPECT_EQ(interfaces(ThreeNetworks().cluster.get(), nullptr, "Cluster Network 2"), Strings{"M1 - Ethernet 2"});
     }},
};
INSTANTIATE_TEST_SUITE_P(enumerations_of_cluster, Statements, testing::ValuesIn(kOfCluster));

constexpr Statement kOfObjects[] = {
    {"3.1.4.2.101", "a node lists its interfaces",
     [](World& w) {
       EXPECT_EQ(typed_items(w.node("N2"), CLUSTER_NODE_ENUM_NETINTERFACES), (Typed{{1, "N2 - Ethernet"}}));
     }},
    {"3.1.4.2.101", "a node lists the groups that it owns now",
     [](World& w) {
       const HGROUP group = w.group();
       MoveClusterGroup(group, w.node("N2"));
       MoveClusterGroup(group, w.node("N3"));
       EXPECT_TRUE(has(names(w.node("N3"), CLUSTER_NODE_ENUM_GROUPS), "Web"));
       EXPECT_FALSE(has(names(w.node("N2"), CLUSTER_NODE_ENUM_GROUPS), "Web"));
     }},
    {"3.1.4.2.101", "a node ignores unknown bits",
     [](World& w) {
       EXPECT_EQ(names(w.node("N2"), CLUSTER_NODE_ENUM_NETINTERFACES | kUnknownBit), Strings{"N2 - Ethernet"});
     }},
    {"3.1.4.2.123", "the interfaces and groups of a node come with their ids",
     [](World& w) {
       const HGROUP group = w.group();
       const HNODE node = w.node("N1");
       MoveClusterGroup(group, node);
       EXPECT_EQ(narrow(item_ex(node, CLUSTER_NODE_ENUM_ALL, "Web")->lpszId), AnyObject(group).id());
       EXPECT_EQ(narrow(item_ex(node, CLUSTER_NODE_ENUM_ALL, "N1 - Ethernet")->lpszId),
                 AnyObject(w.net_interface()).id());
     }},
    {"3.1.4.2.54", "a group lists its resources",
     [](World& w) {
       const HGROUP group = w.group();
       w.resource(group);
       EXPECT_EQ(typed_items(group, CLUSTER_GROUP_ENUM_CONTAINS), (Typed{{1, "App"}}));
     }},
    {"3.1.4.2.54", "a group lists its preferred owners, the best first",
     [](World& w) {
       const HGROUP group = w.group();
       HNODE nodes[] = {w.node("N3"), w.node("N1"), w.node("N2")};
       ASSERT_EQ(SetClusterGroupNodeList(group, 3, nodes), kSuccess);
       EXPECT_EQ(typed_items(group, CLUSTER_GROUP_ENUM_NODES), (Typed{{2, "N3"}, {2, "N1"}, {2, "N2"}}));
     }},
    {"3.1.4.2.54", "a group ignores unknown bits",
     [](World& w) {
       EXPECT_EQ(names(w.open_group("Cluster Group"), CLUSTER_GROUP_ENUM_CONTAINS | kUnknownBit).size(), 2U);
     }},
    {"3.1.4.2.23", "a resource lists what it depends on directly, alternatives too",
     [](World& w) {
       const HGROUP group = w.group();
       const HRESOURCE app = w.resource(group), one = w.resource(group, "One");
       w.resource(group, "Two");
       ASSERT_EQ(AddClusterResourceDependency(one, w.resource(group, "Below")), kSuccess);
       ASSERT_EQ(SetClusterResourceDependencyExpression(app, wide("[One] or [Two]").c_str()), kSuccess);
       Typed providers = typed_items(app, CLUSTER_RESOURCE_ENUM_DEPENDS);
       std::sort(providers.begin(), providers.end());
       EXPECT_EQ(providers, (Typed{{1, "One"}, {1, "Two"}}));
     }},
    {"3.1.4.2.23", "a resource lists what depends on it",
     [](World& w) {
       EXPECT_EQ(typed_items(w.open_resource("Cluster IP Address"), CLUSTER_RESOURCE_ENUM_PROVIDES),
                 (Typed{{2, "Cluster Name"}}));
     }},
    {"3.1.4.2.23", "a resource lists the nodes that can host it",
     [](World& w) {
       const HRESOURCE app = w.resource();
       EXPECT_EQ(names(app, CLUSTER_RESOURCE_ENUM_NODES), kNodeNames);
       ASSERT_EQ(RemoveClusterResourceNode(app, w.node("N3")), kSuccess);
       EXPECT_EQ(typed_items(app, CLUSTER_RESOURCE_ENUM_NODES), (Typed{{4, "N1"}, {4, "N2"}}));
     }},
    {"3.1.4.2.103", "a type lists the nodes that can host its resources",
     [](World& w) {
       EXPECT_EQ(names(TypeIn{w.cluster(), "IP Address"}, CLUSTER_RESOURCE_TYPE_ENUM_NODES), kNodeNames);
     }},
    {"3.1.4.2.103", "a type lists its resources",
     [](World& w) {
       EXPECT_EQ(typed_items(TypeIn{w.cluster(), "Physical Disk"}, CLUSTER_RESOURCE_TYPE_ENUM_RESOURCES),
                 (Typed{{2, "Cluster Disk 1"}, {2, "Cluster Disk 2"}}));
     }},
    {"3.1.4.2.103", "a type ignores unknown bits",
     [](World& w) {
       EXPECT_EQ(names(TypeIn{w.cluster(), "IP Address"}, CLUSTER_RESOURCE_TYPE_ENUM_NODES | kUnknownBit), kNodeNames);
     }},
    {"3.1.4.2.85", "a network lists its interfaces",
     [](World& w) { EXPECT_EQ(names(w.network(), CLUSTER_NETWORK_ENUM_NETINTERFACES), kInterfaceNames); }},
    {"3.1.4.2.85", "a network ignores unknown bits",
     [](World& w) {
       EXPECT_EQ(names(w.network(), CLUSTER_NETWORK_ENUM_NETINTERFACES | kUnknownBit), kInterfaceNames);
     }},
};
INSTANTIATE_TEST_SUITE_P(enumerations_of_objects, Statements, testing::ValuesIn(kOfObjects));

constexpr Statement kWithProperties[] = {
    {"3.1.4.2.139", "a group comes with each property that is named",
     [](World& w) {
       const auto group = core_group(w, {"FailoverPeriod"}, {"GroupType"});
       EXPECT_EQ(group.properties(), std::vector{World::number("FailoverPeriod", 6)});
       EXPECT_EQ(group.read_only(), std::vector{World::number("GroupType", ClusGroupTypeCoreCluster)});
     }},
    {"3.1.4.2.139", "a read-only property is a common one, too",
     [](World& w) {
       EXPECT_EQ(core_group(w, {"Name"}).properties(), std::vector{World::text("Name", "Cluster Group")});
     }},
    {"3.1.4.2.139", "a star brings the writable properties of a group, as the control code does",
     [](World& w) {
       EXPECT_EQ(core_group(w, {"*"}).properties(),
                 AnyObject(w.open_group("Cluster Group")).properties(CLCTL_GET_COMMON_PROPERTIES));
     }},
    {"3.1.4.2.139", "a star brings the read-only properties of a group, as the control code does",
     [](World& w) {
       EXPECT_EQ(core_group(w, {}, {"*"}).read_only(),
                 AnyObject(w.open_group("Cluster Group")).properties(CLCTL_GET_RO_COMMON_PROPERTIES));
     }},
    {"page CLUSTER_GROUP_ENUM_ITEM", "a group comes with its id, state, owner and flags",
     [](World& w) {
       const HGROUP handle = w.open_group("Cluster Group");
       MoveClusterGroup(handle, w.node("N2"));
       const auto group = core_group(w);
       EXPECT_EQ(narrow(group->lpszId), AnyObject(handle).id());
       EXPECT_EQ(group->state, ClusterGroupOnline);
       EXPECT_EQ(narrow(group->lpszOwnerNode), "N2");
       EXPECT_EQ(group->dwFlags, as<DWORD>(AnyObject(handle).ask(CLCTL_GET_FLAGS).bytes));
     }},
    {"page ClusterGroupOpenEnumEx", "all is gathered when the list is opened",
     [](World& w) {
       const HGROUPENUMEX list = open_described(w, ClusterGroupOpenEnumEx, {"FailoverPeriod"}, {});
       w.set_number(w.open_group("Cluster Group"), "FailoverPeriod", 7);
       const Room<CLUSTER_GROUP_ENUM_ITEM> group(list, ClusterGroupEnumEx, ClusterGroupCloseEnumEx, "Cluster Group");
       EXPECT_EQ(group.properties(), std::vector{World::number("FailoverPeriod", 6)});
     }},
    {"3.1.4.2.140", "a resource comes with each property that is named",
     [](World& w) {
       const auto name = core_name(w, {"RestartAction", "MonitorProcessId"}, {"Name"});
       EXPECT_EQ(names_in(name.properties()), (Strings{"RestartAction", "MonitorProcessId"}));
       EXPECT_EQ(name.read_only(), std::vector{World::text("Name", "Cluster Name")});
     }},
    {"3.1.4.2.140", "a star brings the writable properties of a resource, as the control code does",
     [](World& w) {
       EXPECT_EQ(core_name(w, {"*"}).properties(),
                 AnyObject(w.open_resource("Cluster Name")).properties(CLCTL_GET_COMMON_PROPERTIES));
     }},
    {"3.1.4.2.140", "a star brings the read-only properties of a resource, as the control code does",
     [](World& w) {
       EXPECT_EQ(core_name(w, {}, {"*"}).read_only(),
                 AnyObject(w.open_resource("Cluster Name")).properties(CLCTL_GET_RO_COMMON_PROPERTIES));
     }},
    {"page CLUSTER_RESOURCE_ENUM_ITEM", "a resource comes with its id, and with name and id of its group",
     [](World& w) {
       const auto name = core_name(w);
       EXPECT_EQ(narrow(name->lpszId), AnyObject(w.open_resource("Cluster Name")).id());
       EXPECT_EQ(narrow(name->lpszOwnerGroupName), "Cluster Group");
       EXPECT_EQ(narrow(name->lpszOwnerGroupId), AnyObject(w.open_group("Cluster Group")).id());
     }},
    {"page ClusterResourceEnumEx", "the size that is needed is the size that is written",
     [](World& w) {
       const HRESENUMEX list = open_described(w, ClusterResourceOpenEnumEx, {"RestartAction"}, {});
       std::vector<std::uint64_t> room(512);
       const auto item = reinterpret_cast<PCLUSTER_RESOURCE_ENUM_ITEM>(room.data());
       DWORD needed = 1, written = 4'096;
       EXPECT_EQ(ClusterResourceEnumEx(list, 0, item, &needed), DWORD{ERROR_MORE_DATA});
       EXPECT_EQ(ClusterResourceEnumEx(list, 0, item, &written), kSuccess);
       EXPECT_EQ(needed, written);
       ClusterResourceCloseEnumEx(list);
     }},
};
INSTANTIATE_TEST_SUITE_P(enumerations_with_properties, Statements, testing::ValuesIn(kWithProperties));

}  // namespace
}  // namespace clus::test
