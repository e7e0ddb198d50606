// The states of networks and interfaces that are down, and what follows from them.
#include <map>

#include "../events/heard.hpp"
#include "../network_faults.hpp"
#include "statement.hpp"

namespace clus::test {
namespace {

constexpr char kFirstNetwork[] = "Cluster Network 1";

// C2, with the nodes M1 to M3. They stay up without the first network, because they have a second one.
struct TwoNetworks {
  TwoNetworks() {
    Request request("C2", {"M1", "M2", "M3"}, {{"10.0.1.10", 24}, {"10.0.2.10", 24}});
    cluster = create(request);
  }
  CLUSTER_NETINTERFACE_STATE state_on(const std::string& node) const {
    const NetInterface it(OpenClusterNetInterface(cluster.get(), wide(node + " - Ethernet").c_str()));
    return GetClusterNetInterfaceState(it.get());
  }
  CLUSTER_NETWORK_STATE network_state(const char* name = kFirstNetwork) const {
    const Network network(OpenClusterNetwork(cluster.get(), wide(name).c_str()));
    return GetClusterNetworkState(network.get());
  }
  Cluster cluster;
};

// The port is opened while a fault is there, and read when all is over.
void hear_each_state(World&) {
  const TwoNetworks c2;
  fail_interface("C2", "M1 - Ethernet");
  NOTIFY_FILTER_AND_TYPE filters[] = {{CLUSTER_OBJECT_TYPE_NETWORK, CLUSTER_CHANGE_NETWORK_STATE_V2},
                                      {CLUSTER_OBJECT_TYPE_NETWORK_INTERFACE, CLUSTER_CHANGE_NETINTERFACE_STATE_V2}};
  const Port port(CreateClusterNotifyPortV2(kNoPort, c2.cluster.get(), filters, 2, 0));
  cut_network("C2", kFirstNetwork, {"M2"});
  cut_network("C2", kFirstNetwork);
  const std::uint32_t unheard = fail_interface("C2", "M1 - Ethernet");
  EXPECT_TRUE(repair("C2", {unheard}));
  EXPECT_TRUE(repair("C2"));
  std::map<std::string, std::vector<DWORD>> heard;
  for (const ToldV2& event : heard_by(port.get())) heard[event.name].push_back(as<DWORD>(event.buffer));
  const std::map<std::string, std::vector<DWORD>> expected = {
      {kFirstNetwork, {ClusterNetworkPartitioned, ClusterNetworkDown, ClusterNetworkUp}},
      {"M1 - Ethernet", {ClusterNetInterfaceUp}},
      {"M2 - Ethernet", {ClusterNetInterfaceUnreachable, ClusterNetInterfaceUp}},
      {"M3 - Ethernet", {ClusterNetInterfaceUnreachable, ClusterNetInterfaceUp}}};
  EXPECT_EQ(heard, expected);
}

constexpr Statement kNetworkOutages[] = {
    {"3.1.4.2.94", "an interface that reaches no other has failed, and the others are up",
     [](World&) {
       const TwoNetworks c2;
       fail_interface("C2", "M1 - Ethernet");
       EXPECT_EQ(c2.state_on("M1"), ClusterNetInterfaceFailed);
       EXPECT_EQ(c2.state_on("M2"), ClusterNetInterfaceUp);
       EXPECT_EQ(c2.network_state(), ClusterNetworkUp);
       EXPECT_TRUE(repair("C2"));
       EXPECT_EQ(c2.state_on("M1"), ClusterNetInterfaceUp);
     }},
    {"3.1.4.2.83", "a network with an unreachable interface and two that are up is partitioned",
     [](World&) {
       const TwoNetworks c2;
       cut_network("C2", kFirstNetwork, {"M3"});
       EXPECT_EQ(c2.state_on("M1"), ClusterNetInterfaceUp);
       EXPECT_EQ(c2.state_on("M3"), ClusterNetInterfaceUnreachable);
       EXPECT_EQ(c2.network_state(), ClusterNetworkPartitioned);
     }},
    {"3.1.4.2.83", "a network whose interfaces are all failed or unreachable is down",
     [](World&) {
       const TwoNetworks c2;
       cut_network("C2", kFirstNetwork);
       fail_interface("C2", "M2 - Ethernet");
       EXPECT_EQ(c2.state_on("M1"), ClusterNetInterfaceUnreachable);
       EXPECT_EQ(c2.state_on("M2"), ClusterNetInterfaceFailed);
       EXPECT_EQ(c2.network_state(), ClusterNetworkDown);
       EXPECT_EQ(c2.network_state("Cluster Network 2"), ClusterNetworkUp);
     }},
    {"3.1.4.2.94", "the interface of a node that has lost its last network is unavailable",
     [](World& w) {
       fail_interface("C1", "N1 - Ethernet");
       EXPECT_EQ(GetClusterNodeState(w.node("N1")), ClusterNodeDown);
       EXPECT_EQ(GetClusterNetInterfaceState(w.net_interface()), ClusterNetInterfaceUnavailable);
       EXPECT_TRUE(repair("C1"));
       EXPECT_EQ(GetClusterNodeState(w.node("N1")), ClusterNodeUp);
     }},
    {"3.1.4.2.94", "a node whose interface has failed stops hosting the addresses on it",
     [](World&) {
       const TwoNetworks c2;
       const Resource address(OpenClusterResource(c2.cluster.get(), wide("Cluster IP Address").c_str()));
       const auto online_on = [&] {
         WCHAR node[64];
         DWORD cch = 64;
         const auto state = GetClusterResourceState(address.get(), node, &cch, nullptr, nullptr);
         return state == ClusterResourceOnline ? narrow(node) : std::string();
       };
       const std::string first = online_on();
       fail_interface("C2", first + " - Ethernet");
       EXPECT_TRUE(wait_until([&] { return !online_on().empty(); }, 60'000));
       EXPECT_NE(online_on(), first);
     }},
    {"3.1.4.2.138", "each change of the state of an interface or a network is told with the new state",
     hear_each_state},
};
INSTANTIATE_TEST_SUITE_P(network_outages, Statements, testing::ValuesIn(kNetworkOutages));

}  // namespace
}  // namespace clus::test
