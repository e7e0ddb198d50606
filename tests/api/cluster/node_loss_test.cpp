// What a program sees when a node is lost, and when it is back: states, and what ports are told, in this order.
#include "../notify_fixture.hpp"
#include "../running_fixture.hpp"

namespace clus::test {
namespace {

class NodeLoss : public RunningTest {
 protected:
  // Web runs on N1, which it prefers: App needs Disk, and each takes its time.
  void make_web() {
    configure(R"({"timeouts": {"online_ms": 40, "offline_ms": 0}})");
    make();
    web_ = new_group("Web");
    disk_ = new_resource(web_, "Disk");
    app_ = new_resource(web_, "App");
    ASSERT_EQ(AddClusterResourceDependency(app_.get(), disk_.get()), kSuccess);
    const Node first = node("N1");
    HNODE preferred[] = {first.get()};
    ASSERT_EQ(SetClusterGroupNodeList(web_.get(), 1, preferred), kSuccess);
    set(web_, "AutoFailbackType", 1);
    ASSERT_EQ(OnlineClusterGroupEx(web_.get(), first.get(), CLUSAPI_GROUP_ONLINE_SYNCHRONOUS, nullptr, 0), kSuccess);
  }
  bool runs_on(std::string_view name) const { return owner(web_) == name && state(web_) == ClusterGroupOnline; }

  Port port_on_states() const {
    constexpr auto kOfGroups = CLUSTER_CHANGE_GROUP_STATE_V2 | CLUSTER_CHANGE_GROUP_OWNER_NODE_V2;
    return port_on(cluster_, {{CLUSTER_OBJECT_TYPE_NODE, CLUSTER_CHANGE_NODE_STATE_V2},
                              {CLUSTER_OBJECT_TYPE_GROUP, kOfGroups},
                              {CLUSTER_OBJECT_TYPE_RESOURCE, CLUSTER_CHANGE_RESOURCE_STATE_V2}});
  }
  // The next so many events about Web, what is in it, and nodes.
  static std::vector<std::string> events(const Port& port, std::size_t count) {
    std::vector<std::string> told;
    while (told.size() < count) {
      const ToldV2 event = next_v2(port, kSoon_ms);
      if (event.error != ERROR_SUCCESS) return told.push_back("error " + std::to_string(event.error)), told;
      if (event.type == CLUSTER_OBJECT_TYPE_GROUP && event.name != "Web") continue;
      const bool owner = event.type == CLUSTER_OBJECT_TYPE_GROUP && event.flag == CLUSTER_CHANGE_GROUP_OWNER_NODE_V2;
      told.push_back((owner ? "owner of " : "") + event.name);
    }
    return told;
  }
  // Rows of one transaction are told in the order of their ids, which nobody knows.
  static void sort(std::vector<std::string>& told, std::size_t first, std::size_t end) {
    std::sort(told.begin() + static_cast<std::ptrdiff_t>(first), told.begin() + static_cast<std::ptrdiff_t>(end));
  }

  Group web_;
  Resource disk_, app_;
};

using Lines = std::vector<std::string>;

TEST_F(NodeLoss, is_told_before_what_follows_from_it) {
  make_web();
  const Port port = port_on_states();
  ASSERT_TRUE(faults()->lose("N1"));
  Lines told = events(port, 9);
  sort(told, 2, 4);      // both are offline elsewhere, and Disk begins
  sort(told, 5, 7);      // Disk is online, and App begins
  EXPECT_EQ(told, (Lines{"N1", "owner of Web", "App", "Disk", "Web", "App", "Disk", "App", "Web"}));
  EXPECT_TRUE(runs_on("N2") || runs_on("N3")) << owner(web_);
  EXPECT_EQ(state(disk_), ClusterResourceOnline);
  EXPECT_EQ(state(app_), ClusterResourceOnline);
  EXPECT_EQ(state_of(cluster_, "N1"), ClusterNodeDown);
}

TEST_F(NodeLoss, ends_when_it_is_back_and_its_group_comes_home) {
  make_web();
  ASSERT_TRUE(faults()->lose("N1"));
  ASSERT_TRUE(wait_until([&] { return runs_on("N2") || runs_on("N3"); }));
  const Port port = port_on_states();
  ASSERT_TRUE(faults()->bring_back("n1"));
  ASSERT_TRUE(wait_until([&] { return runs_on("N1"); }));
  Lines told = events(port, 9);
  sort(told, 2, 4);
  sort(told, 5, 7);
  EXPECT_EQ(told, (Lines{"N1", "owner of Web", "App", "Disk", "Web", "App", "Disk", "App", "Web"}));
  EXPECT_EQ(state_of(cluster_, "N1"), ClusterNodeUp);
}

TEST_F(NodeLoss, of_one_after_another_leaves_the_last) {
  make_web();
  auto all = faults();
  ASSERT_TRUE(all->lose("N1"));
  ASSERT_TRUE(all->lose("N3"));
  EXPECT_TRUE(wait_until([&] { return runs_on("N2"); })) << owner(web_);
}

TEST_F(NodeLoss, of_another_node_concerns_nobody) {
  make_web();
  const Port port = port_on_states();
  ASSERT_TRUE(faults()->lose("N3"));
  EXPECT_EQ(events(port, 1), Lines{"N3"});
  EXPECT_EQ(next_v2(port, 200).name, "") << "nothing follows";
  EXPECT_TRUE(runs_on("N1"));
}

TEST_F(NodeLoss, is_of_nodes_that_there_are) {
  EXPECT_EQ(faults().error(), Error::RpcServerUnavailable);
  EXPECT_EQ(faults("").error(), Error::EndpointNotRegistered);
  make();
  auto local = faults("");
  ASSERT_TRUE(local);
  EXPECT_EQ(local->lose("N9").error(), Error::NodeNotFound);
  EXPECT_EQ(local->lose("").error(), Error::NodeNotFound);
  EXPECT_EQ(local->bring_back("N2").error(), Error::NodeAlreadyUp);
  EXPECT_TRUE(local->lose("N2"));
  EXPECT_EQ(local->lose("N2").error(), Error::NodeAlreadyDown);
  ASSERT_EQ(destroy(cluster_), DWORD{ERROR_BAD_NETPATH}) << "N2 misses its cleanup";
  EXPECT_EQ(local->lose("N1").error(), Error::RpcServerUnavailable);
}

}  // namespace
}  // namespace clus::test
