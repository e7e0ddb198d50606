// Where things may run, and the interfaces by which nodes are reached.
#include "../notify_fixture.hpp"

namespace clus::test {
namespace {

using Names = std::vector<std::string>;

class Owners : public ClusterTest {
 protected:
  void SetUp() override {
    Request request("C1", {"N1", "N2", "N3"}, {{"10.0.0.10", 24}, {"10.1.0.10", 24}});
    cluster_ = create(request);
    ASSERT_NE(cluster_, nullptr) << GetLastError();
    for (const char* name : {"N1", "N2", "N3"}) nodes_.push_back(open_node(cluster_, name));
    group_ = Group(OpenClusterGroup(cluster_.get(), wide("Available Storage").c_str()));
    resource_ = Resource(OpenClusterResource(cluster_.get(), wide("Cluster Name").c_str()));
  }

  // Names of the nodes of a list; the list of a group, or of a resource.
  Names preferred() {
    return of(ClusterGroupOpenEnum(group_.get(), CLUSTER_GROUP_ENUM_NODES), ClusterGroupEnum, ClusterGroupCloseEnum);
  }
  Names possible() {
    return of(ClusterResourceOpenEnum(resource_.get(), CLUSTER_RESOURCE_ENUM_NODES), ClusterResourceEnum,
              ClusterResourceCloseEnum);
  }
  template <class List, class Item, class Close>
  static Names of(List list, Item item, Close close) {
    Names names;
    WCHAR name[64];
    for (DWORD index = 0, type = 0, count = 64; item(list, index, &type, name, &count) == ERROR_SUCCESS;
         ++index, count = 64)
      names.push_back(narrow(name));
    EXPECT_EQ(close(list), DWORD{ERROR_SUCCESS});
    return names;
  }
  DWORD prefer(std::vector<HNODE> nodes) {
    return SetClusterGroupNodeList(group_.get(), static_cast<DWORD>(nodes.size()), nodes.data());
  }
  HNODE node(int number) { return nodes_[static_cast<std::size_t>(number - 1)].get(); }

  Cluster cluster_;
  std::vector<Node> nodes_;
  Group group_;
  Resource resource_;
};

TEST_F(Owners, preferred_ones_come_in_their_order) {
  SetLastError(kUntouched);
  EXPECT_EQ(prefer({node(3), node(1)}), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(preferred(), (Names{"N3", "N1"}));
  EXPECT_EQ(listed(nodes_[2], CLUSTER_NODE_ENUM_PREFERRED_GROUPS), Names{"Available Storage"});
  EXPECT_EQ(SetClusterGroupNodeListEx(group_.get(), 0, nullptr, wide("none is better").c_str()), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(preferred(), Names{});
  EXPECT_NE(log_text().find("SetClusterGroupNodeListEx: reason: none is better"), std::string::npos);
  EXPECT_EQ(GetLastError(), kUntouched);
}

TEST_F(Owners, repeated_preferred_one_keeps_its_first_place) {
  EXPECT_EQ(prefer({node(2), node(1), node(2), node(3)}), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(preferred(), (Names{"N2", "N1", "N3"}));
}

TEST_F(Owners, preferred_ones_that_cannot_be_are_refused) {
  const Cluster other = create("C2", {"M1"});
  const Node stranger = open_node(other, "M1");
  HNODE list[] = {node(1), node(2), node(3), node(1)};
  EXPECT_EQ(SetClusterGroupNodeList(group_.get(), 0xFFFFFFFF, list), DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(SetClusterGroupNodeList(group_.get(), 1, nullptr), DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(prefer({stranger.get()}), DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(prefer({nullptr}), DWORD{ERROR_INVALID_HANDLE});
  EXPECT_EQ(prefer({reinterpret_cast<HNODE>(group_.get())}), DWORD{ERROR_INVALID_HANDLE});
  EXPECT_EQ(SetClusterGroupNodeList(nullptr, 0, nullptr), DWORD{ERROR_INVALID_HANDLE});
  ASSERT_EQ(EvictClusterNode(node(3)), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(prefer({node(3)}), DWORD{ERROR_CLUSTER_NODE_NOT_FOUND});
  EXPECT_EQ(preferred(), Names{});
}

TEST_F(Owners, resource_runs_everywhere_until_a_node_is_taken_from_it) {
  EXPECT_EQ(AddClusterResourceNode(resource_.get(), node(2)), DWORD{ERROR_OBJECT_ALREADY_EXISTS});
  SetLastError(kUntouched);
  EXPECT_EQ(RemoveClusterResourceNode(resource_.get(), node(2)), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(possible(), (Names{"N1", "N3"}));
  EXPECT_EQ(RemoveClusterResourceNode(resource_.get(), node(2)), DWORD{ERROR_CLUSTER_NODE_NOT_FOUND});
  EXPECT_EQ(RemoveClusterResourceNode(resource_.get(), node(1)), DWORD{ERROR_INVALID_STATE}) << "it runs there";
  EXPECT_EQ(RemoveClusterResourceNodeEx(resource_.get(), node(3), wide("too slow").c_str()), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(AddClusterResourceNodeEx(resource_.get(), node(2), wide("faster").c_str()), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(possible(), (Names{"N1", "N2"}));
  EXPECT_NE(log_text().find("RemoveClusterResourceNodeEx: reason: too slow"), std::string::npos);
  EXPECT_NE(log_text().find("AddClusterResourceNodeEx: reason: faster"), std::string::npos);
  EXPECT_EQ(GetLastError(), kUntouched);
}

TEST_F(Owners, bad_handles_are_refused) {
  const Cluster other = create("C2", {"M1"});
  const Node stranger = open_node(other, "M1");
  for (auto* change : {AddClusterResourceNode, RemoveClusterResourceNode}) {
    EXPECT_EQ(change(resource_.get(), nullptr), DWORD{ERROR_INVALID_HANDLE});
    EXPECT_EQ(change(nullptr, node(1)), DWORD{ERROR_INVALID_HANDLE});
    EXPECT_EQ(change(reinterpret_cast<HRESOURCE>(node(1)), node(1)), DWORD{ERROR_INVALID_HANDLE});
    EXPECT_EQ(change(resource_.get(), stranger.get()), DWORD{ERROR_INVALID_PARAMETER});
  }
}

TEST_F(Owners, handles_for_reading_change_nothing) {
  DWORD granted = 0;
  const Group group(OpenClusterGroupEx(cluster_.get(), wide("Available Storage").c_str(), GENERIC_READ, &granted));
  const Resource resource(OpenClusterResourceEx(cluster_.get(), wide("Cluster Name").c_str(), GENERIC_READ, &granted));
  const Node read_node(OpenClusterNodeEx(cluster_.get(), wide("N2").c_str(), GENERIC_READ, &granted));
  HNODE list[] = {node(1)};
  EXPECT_EQ(SetClusterGroupNodeList(group.get(), 1, list), DWORD{ERROR_ACCESS_DENIED});
  EXPECT_EQ(RemoveClusterResourceNode(resource.get(), node(2)), DWORD{ERROR_ACCESS_DENIED});
  EXPECT_EQ(RemoveClusterResourceNode(resource_.get(), read_node.get()), DWORD{ERROR_ACCESS_DENIED});
  EXPECT_EQ(possible(), (Names{"N1", "N2", "N3"}));
}

TEST_F(Owners, changes_are_told) {
  const Port port = port_on(cluster_, CLUSTER_CHANGE_GROUP_PROPERTY | CLUSTER_CHANGE_RESOURCE_PROPERTY, 7);
  ASSERT_EQ(prefer({node(2)}), DWORD{ERROR_SUCCESS});
  ASSERT_EQ(RemoveClusterResourceNode(resource_.get(), node(3)), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(next(port), (Told{ERROR_SUCCESS, 7, CLUSTER_CHANGE_GROUP_PROPERTY, "Available Storage"}));
  EXPECT_EQ(next(port), (Told{ERROR_SUCCESS, 7, CLUSTER_CHANGE_RESOURCE_PROPERTY, "Cluster Name"}));
  EXPECT_EQ(next(port), kNothing);
}

TEST_F(Owners, evicted_node_is_in_no_list) {
  ASSERT_EQ(prefer({node(3), node(2)}), DWORD{ERROR_SUCCESS});
  ASSERT_EQ(RemoveClusterResourceNode(resource_.get(), node(2)), DWORD{ERROR_SUCCESS});
  ASSERT_EQ(EvictClusterNode(node(3)), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(preferred(), Names{"N2"});
  EXPECT_EQ(possible(), Names{"N1"});
}

// ---- interfaces ---------------------------------------------------------------------------------------------------

TEST_F(Owners, interface_is_found_by_node_and_network) {
  WCHAR name[64];
  DWORD count = 64;
  SetLastError(kUntouched);
  EXPECT_EQ(GetClusterNetInterface(cluster_.get(), wide("n2").c_str(), wide("cluster network 2").c_str(), name, &count),
            DWORD{ERROR_SUCCESS});
  EXPECT_EQ(narrow(name), "N2 - Ethernet 2");
  EXPECT_EQ(count, 15u);
  count = 15;
  EXPECT_EQ(GetClusterNetInterface(cluster_.get(), wide("N2").c_str(), wide("Cluster Network 2").c_str(), name, &count),
            DWORD{ERROR_MORE_DATA});
  EXPECT_EQ(count, 15u);
  EXPECT_EQ(GetLastError(), kUntouched);
}

TEST_F(Owners, all_interfaces_of_a_node_on_a_network_are_texts_one_behind_the_other) {
  const Text node = wide("N1"), network = wide("Cluster Network 1");
  DWORD bytes = 0;
  EXPECT_EQ(GetClusterNetInterfaceEx(cluster_.get(), node.c_str(), network.c_str(), nullptr, &bytes),
            DWORD{ERROR_MORE_DATA});
  EXPECT_EQ(bytes, (13 + 1 + 1) * sizeof(WCHAR));
  WCHAR names[32];
  bytes = sizeof names;
  EXPECT_EQ(GetClusterNetInterfaceEx(cluster_.get(), node.c_str(), network.c_str(), names, &bytes),
            DWORD{ERROR_SUCCESS});
  EXPECT_EQ(narrow(names), "N1 - Ethernet");
  EXPECT_EQ(names[14], 0);
  EXPECT_EQ(bytes, 30u);
  bytes = 29;
  EXPECT_EQ(GetClusterNetInterfaceEx(cluster_.get(), node.c_str(), network.c_str(), names, &bytes),
            DWORD{ERROR_MORE_DATA});
  EXPECT_EQ(bytes, 30u);
}

TEST_F(Owners, interface_that_is_not_there_is_not_found) {
  WCHAR name[64];
  DWORD count = 64;
  const auto find = [&](const char* node, const char* network) {
    const Text node_text = wide(node), network_text = wide(network);
    const DWORD plain = GetClusterNetInterface(cluster_.get(), node_text.c_str(), network_text.c_str(), name, &count);
    const DWORD ex = GetClusterNetInterfaceEx(cluster_.get(), node_text.c_str(), network_text.c_str(), name, &count);
    EXPECT_EQ(plain, ex);
    return plain;
  };
  EXPECT_EQ(find("N9", "Cluster Network 1"), DWORD{ERROR_CLUSTER_NODE_NOT_FOUND});
  EXPECT_EQ(find("", "Cluster Network 1"), DWORD{ERROR_CLUSTER_NODE_NOT_FOUND});
  EXPECT_EQ(find("N1", "No"), DWORD{ERROR_CLUSTER_NETINTERFACE_NOT_FOUND});
  EXPECT_EQ(find("N1", ""), DWORD{ERROR_CLUSTER_NETINTERFACE_NOT_FOUND});
  const Text node = wide("N1"), network = wide("Cluster Network 1");
  EXPECT_EQ(GetClusterNetInterface(cluster_.get(), nullptr, network.c_str(), name, &count),
            DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(GetClusterNetInterface(cluster_.get(), node.c_str(), nullptr, name, &count),
            DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(GetClusterNetInterface(cluster_.get(), node.c_str(), network.c_str(), name, nullptr),
            DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(GetClusterNetInterfaceEx(cluster_.get(), node.c_str(), network.c_str(), name, nullptr),
            DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(GetClusterNetInterface(nullptr, node.c_str(), network.c_str(), name, &count), DWORD{ERROR_INVALID_HANDLE});
}

}  // namespace
}  // namespace clus::test
