// Clusters in several subnets, as public reports show them on Windows.
#include <set>

#include "clusapi/testing.h"
#include "control/control_fixture.hpp"
#include "failures.hpp"
#include "network_faults.hpp"

namespace clus::test {
namespace {

// N1 is in the east and N2 in the west. The role has an address in each subnet, and is on N1.
class TwoSites : public ControlTest {
 protected:
  void SetUp() override {
    cluster_ = create("C1", {"N1", "N2", "N3"});
    ASSERT_NE(cluster_, nullptr) << GetLastError();
    place_nodes({"N1"}, {"N2"});
    role_ = new_group("Role");
    east_ = new_address("East IP", "10.1.0.20", "East");
    west_ = new_address("West IP", "10.2.0.20", "West");
    name_ = new_resource(role_, "Name", "Network Name");
    EXPECT_EQ(of(name_, CLUSCTL_RESOURCE_SET_PRIVATE_PROPERTIES, list({text("Name", "ROLE")})).error, kSuccess);
    depend_on("[East IP] or [West IP]");
  }

  using Names = std::vector<std::string>;
  static std::string network(const std::string& name, const std::string& subnet, const Names& nodes) {
    std::string interfaces;
    for (const std::string& each : nodes)
      interfaces += (interfaces.empty() ? "" : ",") + (R"({"node": ")" + each + "\"}");
    return R"({"name": ")" + name + R"(", "subnet": ")" + subnet + R"(", "interfaces": [)" + interfaces + "]}";
  }
  static void place_nodes(const Names& east, const Names& west) {
    const std::string networks = R"({"networks": [)" + network("East", "10.1.0.0/24", east) + "," +
                                 network("West", "10.2.0.0/24", west) + "," +
                                 network("Private", "10.9.0.0/24", {"N1", "N2", "N3"}) + "]}";
    HCLUSTEST session = nullptr;
    ASSERT_EQ(ClusapiTestOpen(CLUSAPI_TEST_VERSION, nullptr, nullptr, &session), kSuccess);
    EXPECT_EQ(ClusapiTestRequest(session, "C1", "layout networks", networks.c_str(), nullptr), kSuccess) << cause();
    ClusapiTestClose(session);
  }
  Resource new_address(const char* name, const char* address, const char* network) {
    Resource made = new_resource(role_, name, "IP Address");
    const std::string values =
        list({text("Address", address), text("SubnetMask", "255.255.255.0"), text("Network", network)});
    EXPECT_EQ(of(made, CLUSCTL_RESOURCE_SET_PRIVATE_PROPERTIES, values).error, kSuccess);
    set(made, "RestartDelay", 0);
    return made;
  }
  void depend_on(const char* expression) const {
    EXPECT_EQ(SetClusterResourceDependencyExpression(name_.get(), wide(expression).c_str()), kSuccess);
  }
  static DWORD last_status(const Resource& resource) {
    return as<DWORD>(value_in(of(resource, CLUSCTL_RESOURCE_GET_RO_COMMON_PROPERTIES), "LastOperationStatusCode"));
  }

  // "N1: Online, east Online, west Offline"
  std::string shown() const {
    const auto word = [](const Resource& each) -> std::string {
      if (state(each) == ClusterResourceOnline) return "Online";
      return state(each) == ClusterResourceOffline ? "Offline" : "Failed";
    };
    return owner(role_) + (state(role_) == ClusterGroupOnline ? ": Online" : ": not online") + ", east " + word(east_) +
           ", west " + word(west_);
  }

  Group role_;
  Resource east_, west_, name_;
};

// https://github.com/dataplat/dbachecks/pull/614: a check that wants all addresses online fails on a healthy cluster.
TEST_F(TwoSites, only_the_address_of_the_owners_subnet_is_online) {
  ASSERT_EQ(OnlineClusterGroup(role_.get(), nullptr), kSuccess);
  EXPECT_EQ(shown(), "N1: Online, east Online, west Offline");
  EXPECT_EQ(ClusapiGetOutcome(role_.get(), CLUSAPI_GOAL_ONLINE), kSuccess);
  ASSERT_EQ(MoveClusterGroup(role_.get(), node("N2").get()), kSuccess);
  EXPECT_EQ(shown(), "N2: Online, east Offline, west Online");
}

TEST_F(TwoSites, the_addresses_swap_when_the_owner_is_lost) {
  ASSERT_EQ(RemoveClusterResourceNode(name_.get(), node("N3").get()), kSuccess);
  ASSERT_EQ(MoveClusterGroup(role_.get(), node("N2").get()), kSuccess);
  ASSERT_EQ(OnlineClusterResource(name_.get()), kSuccess);
  lose("N2");
  EXPECT_EQ(shown(), "N1: Online, east Online, west Offline");
}

TEST_F(TwoSites, the_address_of_the_other_subnet_cannot_be_started) {
  ASSERT_EQ(OnlineClusterGroup(role_.get(), nullptr), kSuccess);
  EXPECT_EQ(OnlineClusterResource(west_.get()), DWORD{ERROR_NETWORK_NOT_AVAILABLE});
  EXPECT_NE(cause().find("N1 is not in its subnet"), std::string::npos);
  EXPECT_EQ(ClusapiGetOutcome(west_.get(), CLUSAPI_GOAL_ONLINE), DWORD{ERROR_NETWORK_NOT_AVAILABLE});
  EXPECT_EQ(shown(), "N1: Online, east Online, west Offline");
}

TEST_F(TwoSites, the_name_stops_with_the_address_of_its_subnet) {
  ASSERT_EQ(OnlineClusterGroup(role_.get(), nullptr), kSuccess);
  ASSERT_EQ(OfflineClusterResource(east_.get()), kSuccess);
  EXPECT_EQ(state(role_), ClusterGroupOffline);
  ASSERT_EQ(OnlineClusterResource(east_.get()), kSuccess);
  EXPECT_EQ(state(name_), ClusterResourceOffline);
}

TEST_F(TwoSites, an_address_without_an_alternative_fails_in_another_subnet) {
  depend_on("[East IP] and [West IP]");
  set(west_, "RestartAction", 0);
  EXPECT_EQ(OnlineClusterGroup(role_.get(), nullptr), DWORD{ERROR_RESOURCE_FAILED});
  EXPECT_EQ(shown(), "N1: not online, east Online, west Failed");
  EXPECT_EQ(last_status(west_), DWORD{ERROR_NETWORK_NOT_AVAILABLE});
}

TEST_F(TwoSites, all_addresses_fail_on_a_node_of_a_third_subnet) {
  for (const Resource* each : {&east_, &west_}) set(*each, "RestartAction", 0);
  EXPECT_EQ(OnlineClusterGroup(role_.get(), node("N3").get()), DWORD{ERROR_RESOURCE_FAILED});
  EXPECT_EQ(shown(), "N3: not online, east Failed, west Failed");
}

TEST_F(TwoSites, the_addresses_follow_a_node_that_changes_its_subnet) {
  ASSERT_EQ(OnlineClusterGroup(role_.get(), nullptr), kSuccess);
  place_nodes({"N2", "N3"}, {"N1"});
  EXPECT_EQ(shown(), "N1: Online, east Offline, west Online");
}

// https://github.com/MicrosoftDocs/SupportArticles-docs/blob/HEAD/support/windows-server/high-availability/cluster-ip-resources-fail-2-node-2-site-fsw-cluster.md
// Each site has one node, and the private network spans both.
class LostPublicLink : public TwoSites {
 protected:
  void SetUp() override {
    TwoSites::SetUp();
    ASSERT_EQ(OnlineClusterGroup(role_.get(), nullptr), kSuccess);
    ASSERT_EQ(RemoveClusterResourceNode(name_.get(), node("N3").get()), kSuccess);
    for (const Resource* each : {&east_, &west_}) set(*each, "RestartThreshold", 0);
  }
  std::string interface_name(const char* node_name, const char* network) const {
    WCHAR name[300];
    DWORD size = 300;
    EXPECT_EQ(GetClusterNetInterface(cluster_.get(), wide(node_name).c_str(), wide(network).c_str(), name, &size),
              kSuccess);
    return narrow(name);
  }
  CLUSTER_NETINTERFACE_STATE east_interface() const {
    HNETINTERFACE opened = OpenClusterNetInterface(cluster_.get(), wide(interface_name("N1", "East")).c_str());
    const CLUSTER_NETINTERFACE_STATE found = GetClusterNetInterfaceState(opened);
    CloseClusterNetInterface(opened);
    return found;
  }
  void cut_west() const { fail_interface("C1", interface_name("N2", "West")); }
};

TEST_F(LostPublicLink, fails_the_addresses_of_both_sites) {
  HCHANGE port =  // NOLINTNEXTLINE(performance-no-int-to-ptr)
      CreateClusterNotifyPort(static_cast<HCHANGE>(INVALID_HANDLE_VALUE), cluster_.get(),
                              CLUSTER_CHANGE_NETINTERFACE_STATE, 0);
  cut_west();
  EXPECT_EQ(east_interface(), ClusterNetInterfaceFailed);
  EXPECT_EQ(GetClusterNodeState(node("N2").get()), ClusterNodeUp);
  EXPECT_EQ(state(role_), ClusterGroupFailed);
  for (const Resource* each : {&east_, &west_}) EXPECT_NE(state(*each), ClusterResourceOnline);

  std::set<std::string> changed;
  for (int event = 0; event < 2; ++event) {
    WCHAR name[300] = {};
    DWORD size = 300, filter = 0;
    DWORD_PTR key = 0;
    EXPECT_EQ(GetClusterNotify(port, &key, &filter, name, &size, 60'000), kSuccess);
    changed.insert(narrow(name));
  }
  EXPECT_EQ(changed, (std::set{interface_name("N1", "East"), interface_name("N2", "West")}));
  CloseClusterNotifyPort(port);

  ASSERT_TRUE(repair("C1"));
  EXPECT_EQ(east_interface(), ClusterNetInterfaceUp);
  EXPECT_EQ(state(role_), ClusterGroupFailed);
}

TEST_F(LostPublicLink, does_no_harm_while_its_node_is_down) {
  lose("N2");
  cut_west();
  EXPECT_EQ(shown(), "N1: Online, east Online, west Offline");
  ASSERT_TRUE(faults()->bring_back("N2"));
  EXPECT_EQ(state(role_), ClusterGroupFailed);
}

TEST_F(LostPublicLink, does_no_harm_with_a_second_node_in_either_site) {
  for (const bool is_east : {true, false}) {
    place_nodes(is_east ? Names{"N1", "N3"} : Names{"N1"}, is_east ? Names{"N2"} : Names{"N2", "N3"});
    cut_west();
    EXPECT_EQ(east_interface(), ClusterNetInterfaceUp);
    EXPECT_EQ(shown(), "N1: Online, east Online, west Offline");
    ASSERT_TRUE(repair("C1"));
  }
}

}  // namespace
}  // namespace clus::test
