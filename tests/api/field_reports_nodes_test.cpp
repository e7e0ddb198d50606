// Connections to nodes, splits, quarantine and isolation, as public reports and MS-CMRP show them on Windows.
#include "clusapi/testing.h"
#include "control/control_fixture.hpp"
#include "failures.hpp"
#include "notify_fixture.hpp"

namespace clus::test {
namespace {

class LostNodes : public ControlTest {
 protected:
  static constexpr DWORD kNoService = EPT_S_NOT_REGISTERED, kNoAnswer = RPC_S_SERVER_UNAVAILABLE;
  static constexpr DWORD kQuarantinedError = ERROR_CLUSTER_NODE_QUARANTINED;

  void SetUp() override { make(); }

  static DWORD ask_for(const char* operation, const std::string& arguments = "{}") {
    HCLUSTEST session = nullptr;
    EXPECT_EQ(ClusapiTestOpen(CLUSAPI_TEST_VERSION, nullptr, nullptr, &session), kSuccess);
    const DWORD result = ClusapiTestRequest(session, "C1", operation, arguments.c_str(), nullptr);
    ClusapiTestClose(session);
    return result;
  }
  static DWORD start_node(const std::string& name, const std::string& more = {}) {
    return ask_for("node up", R"({"node": ")" + name + '"' + more + '}');
  }
  static DWORD stop_service(const std::string& name) {
    return ask_for("node down", R"({"graceful": true, "node": ")" + name + "\"}");
  }
  static DWORD split_off(const std::string& names) { return ask_for("cluster split", R"({"nodes": [)" + names + "]}"); }

  // Opens a cluster as a program on that computer does.
  static Cluster open_on(const std::string& computer, std::string_view name = {}) {
    HCLUSTEST session = nullptr;
    EXPECT_EQ(ClusapiTestOpen(CLUSAPI_TEST_VERSION, nullptr, nullptr, &session), kSuccess);
    const std::string arguments = R"({"computer": ")" + computer + "\"}";
    EXPECT_EQ(ClusapiTestRequest(session, "", "connect as", arguments.c_str(), nullptr), kSuccess);
    Cluster opened = open(name);
    const DWORD error = GetLastError();
    ClusapiTestClose(session);
    SetLastError(error);
    return opened;
  }
  static DWORD error_of(const Cluster& opened) { return opened ? kSuccess : GetLastError(); }
  static DWORD use(const Cluster& cluster) { return open_group(cluster, "Cluster Group") ? kSuccess : GetLastError(); }

  // One letter for each node: Up or Down.
  std::string states() const {
    std::string letters;
    for (const std::string& name : listed(cluster_, CLUSTER_ENUM_NODE))
      letters += state_of(cluster_, name) == ClusterNodeUp ? 'U' : 'D';
    return letters;
  }
  DWORD status_of(const char* name) const {
    return as<DWORD>(value_in(of(node(name), CLUSCTL_NODE_GET_RO_COMMON_PROPERTIES), "StatusInformation"));
  }
  void set_property(const char* name, DWORD value) const {
    EXPECT_EQ(of_cluster(CLUSCTL_CLUSTER_SET_COMMON_PROPERTIES, list({number(name, value)})).error, kSuccess);
  }
  // Returns the result of the last start.
  static DWORD flap(const std::string& name, int times) {
    DWORD result = kSuccess;
    for (int i = 0; i < times; ++i) {
      lose(name);
      result = start_node(name);
    }
    return result;
  }
};

// ---- connections ----------------------------------------------------------------------------------------------------

// https://learn.microsoft.com/en-us/answers/questions/134981: the server runs, but its cluster service does not.
TEST_F(LostNodes, a_server_whose_service_is_stopped_has_no_endpoint) {
  ASSERT_EQ(stop_service("N3"), kSuccess);
  EXPECT_EQ(error_of(open("N3")), kNoService);
  EXPECT_EQ(error_of(open("N2")), kSuccess);
  ASSERT_EQ(ask_for("quorum cut"), kSuccess);
  EXPECT_EQ(error_of(open("N3")), kNoService);
  EXPECT_EQ(error_of(open("C1")), kNoAnswer);
}

TEST_F(LostNodes, a_lost_server_does_not_answer) {
  lose("N3");
  EXPECT_EQ(open("N3"), nullptr);
  expect_cause(kNoAnswer, {"Node N3", "is down"});
}

TEST_F(LostNodes, an_agent_is_refused_while_its_node_is_down) {
  const Cluster agent = open_on("N2"), by_name = open_on("N2", "C1");
  const Group core = open_group(agent, "Cluster Group");
  const Key root = root_of(agent);
  const Cluster derived(GetClusterFromGroup(core.get()));
  lose("N2");
  EXPECT_EQ(error_of(open_on("N2")), kNoService);
  EXPECT_EQ(use(agent), kNoAnswer);
  EXPECT_EQ(use(derived), kNoAnswer);
  EXPECT_EQ(state(core), ClusterGroupStateUnknown);
  EXPECT_EQ(MoveClusterGroup(core.get(), nullptr), kNoAnswer);
  EXPECT_EQ(ClusterRegDeleteValue(root.get(), wide("Description").c_str()), kNoAnswer);
  EXPECT_EQ(SetClusterName(agent.get(), wide("C2").c_str()), kNoAnswer);
  EXPECT_EQ(destroy(agent), kNoAnswer);
  EXPECT_EQ(use(by_name), kSuccess);
  ASSERT_EQ(start_node("N2"), kSuccess);
  EXPECT_EQ(use(agent), kSuccess);
}

TEST_F(LostNodes, a_handle_stays_refused_when_another_node_gets_the_id) {
  const Cluster through = open("N3");
  lose("N3");
  ASSERT_EQ(EvictClusterNode(node("N3").get()), kSuccess);
  ASSERT_NE(add(cluster_, "N4"), nullptr);
  EXPECT_EQ(use(through), kNoAnswer);
}

TEST_F(LostNodes, a_port_misses_what_happens_while_its_node_is_down) {
  const Cluster through = open("N3");
  const Port port =
      port_on(through, CLUSTER_CHANGE_CLUSTER_STATE | CLUSTER_CHANGE_CLUSTER_RECONNECT | CLUSTER_CHANGE_GROUP_ADDED);
  lose("N3");
  new_group("Missed");
  EXPECT_EQ(next(port, kSoon_ms).type, DWORD{CLUSTER_CHANGE_CLUSTER_STATE});
  EXPECT_EQ(next(port, kSoon_ms), Told{kNoAnswer});
  ASSERT_EQ(start_node("N3"), kSuccess);
  new_group("Heard");
  EXPECT_EQ(next(port, kSoon_ms).type, DWORD{CLUSTER_CHANGE_CLUSTER_RECONNECT});
  EXPECT_EQ(next(port, kSoon_ms).name, "Heard");
}

TEST_F(LostNodes, a_batch_port_delivers_the_batches_of_the_time_when_its_node_was_down) {
  const Cluster through = open("N3");
  const HKEY written = GetClusterKey(cluster_.get(), KEY_ALL_ACCESS), watched = GetClusterKey(through.get(), KEY_READ);
  const auto commit = [&](const char* name) {
    HREGBATCH batch = nullptr;
    ASSERT_EQ(ClusterRegCreateBatch(written, &batch), 0);
    EXPECT_EQ(ClusterRegBatchAddCommand(batch, CLUSREG_CREATE_KEY, wide(name).c_str(), 0, nullptr, 0), 0);
    EXPECT_EQ(ClusterRegCloseBatch(batch, TRUE, nullptr), 0);
  };
  HREGBATCHPORT port = nullptr;
  ASSERT_EQ(ClusterRegCreateBatchNotifyPort(watched, &port), 0);
  lose("N3");
  commit("During");
  ASSERT_EQ(start_node("N3"), kSuccess);
  commit("After");

  HREGBATCHNOTIFICATION first = nullptr;
  CLUSTER_BATCH_COMMAND command = {};
  ASSERT_EQ(ClusterRegGetBatchNotification(port, &first), 0);
  ASSERT_EQ(ClusterRegBatchReadCommand(first, &command), 0);
  EXPECT_EQ(narrow(command.wzName), "During");
  ClusterRegBatchCloseNotification(first);
  ClusterRegCloseBatchNotifyPort(port);
  for (const HKEY each : {written, watched}) ClusterRegCloseKey(each);
}

// MS-CMRP 3.2.4.6
TEST_F(LostNodes, a_port_of_the_clusters_name_reconnects_when_the_owner_of_the_name_is_lost) {
  const Cluster by_name = open("C1");
  const Port port = port_on(by_name, CLUSTER_CHANGE_CLUSTER_STATE | CLUSTER_CHANGE_CLUSTER_RECONNECT);
  ASSERT_EQ(owner(group("Cluster Group")), "N1");
  lose("N3");
  EXPECT_EQ(next(port), kNothing);
  ASSERT_EQ(start_node("N3"), kSuccess);
  lose("N1");
  EXPECT_EQ(next(port, kSoon_ms).type, DWORD{CLUSTER_CHANGE_CLUSTER_RECONNECT});
  EXPECT_EQ(next(port), kNothing);
}

TEST_F(LostNodes, a_function_fault_of_a_node_follows_the_connection) {
  const Cluster on_first = open_on("N1", "C1"), on_second = open_on("N2", "C1"), elsewhere = open_on("LAPTOP", "C1");
  ASSERT_EQ(ask_for("fault add", R"({"kind": "function", "name": "OpenClusterGroup", "error": 70, "nodes": ["N1"]})"),
            kSuccess);
  EXPECT_EQ(use(on_first), kSharingPaused);
  EXPECT_EQ(use(on_second), kSuccess);
  EXPECT_EQ(use(elsewhere), kSuccess);
}

// ---- splits ---------------------------------------------------------------------------------------------------------

TEST_F(LostNodes, the_side_without_quorum_stops_and_reaches_nobody) {
  const Cluster loser = open_on("N1", "C1"), winner = open_on("N2", "C1");
  ASSERT_EQ(split_off(R"("N2", "N3")"), kSuccess);
  EXPECT_EQ(states(), "DUU");
  EXPECT_NE(owner(group("Cluster Group")), "N1");
  EXPECT_EQ(use(winner), kSuccess);
  EXPECT_EQ(use(loser), kNoAnswer);
  EXPECT_EQ(error_of(open_on("N1")), kNoService);
  EXPECT_EQ(error_of(open_on("N1", "N2")), kNoAnswer);
  EXPECT_EQ(error_of(open_on("N2", "N1")), kNoAnswer);
  EXPECT_EQ(start_node("N1"), DWORD{ERROR_CLUSTER_NODE_UNREACHABLE});
  ASSERT_EQ(ask_for("cluster heal"), kSuccess);
  EXPECT_EQ(states(), "UUU");
  EXPECT_EQ(use(loser), kSuccess);
}

TEST_F(LostNodes, a_split_refuses_what_makes_no_two_sides) {
  EXPECT_EQ(split_off(""), kInvalidParameter);
  EXPECT_EQ(split_off(R"("N1", "N2", "N3")"), kInvalidParameter);
  EXPECT_EQ(split_off(R"("N9")"), DWORD{ERROR_CLUSTER_NODE_NOT_FOUND});
  EXPECT_EQ(ask_for("cluster heal"), DWORD{ERROR_INVALID_STATE});
  ASSERT_EQ(split_off(R"("N3")"), kSuccess);
  EXPECT_EQ(split_off(R"("N2")"), DWORD{ERROR_INVALID_STATE});
}

// https://blogs.technet.microsoft.com/timmcmic/2011/05/04/exchange-2010-restore-databaseavailabilitygroup-fails-to-evict-nodes-error-0x46/
// The first site is lost, and the survivor is forced up. The fault stands for its service, which is still starting.
TEST_F(LostNodes, an_eviction_just_after_a_forced_quorum_has_to_be_repeated) {
  ASSERT_EQ(split_off(R"("N3")"), kSuccess);
  lose("N2");
  lose("N1");
  ASSERT_EQ(ask_for("fault add", R"({"kind": "function", "name": "EvictClusterNode", "error": 70, "times": 1})"),
            kSuccess);
  ASSERT_EQ(start_node("N3", R"(, "force": true)"), kSuccess);
  EXPECT_EQ(EvictClusterNode(node("N1").get()), kSharingPaused);
  EXPECT_EQ(states(), "DDU");
  EXPECT_EQ(EvictClusterNode(node("N1").get()), kSuccess);
  EXPECT_EQ(states(), "DU");
}

// ---- quarantine and isolation ---------------------------------------------------------------------------------------

// https://www.mssqltips.com/sqlservertip/6714/windows-failover-cluster-node-quarantined/
TEST_F(LostNodes, the_third_loss_quarantines_a_node_until_that_is_cleared) {
  set_property("QuarantineThreshold", 3);
  EXPECT_EQ(flap("N3", 2), kSuccess);
  EXPECT_EQ(flap("N3", 1), kQuarantinedError);
  EXPECT_EQ(states(), "UUD");
  EXPECT_EQ(status_of("N3"), DWORD{NodeStatusQuarantined});
  EXPECT_EQ(start_node("N3", R"(, "clearQuarantine": true)"), kSuccess);
  EXPECT_EQ(states(), "UUU");
  EXPECT_EQ(status_of("N3"), DWORD{NodeStatusNormal});
}

TEST_F(LostNodes, a_node_that_fails_three_times_is_quarantined) {
  EXPECT_EQ(flap("N3", 2), kSuccess);
  EXPECT_EQ(flap("N3", 1), DWORD{ERROR_CLUSTER_NODE_QUARANTINED});
}

TEST_F(LostNodes, a_chosen_release_has_quarantine) {
  ASSERT_EQ(destroy(cluster_), kSuccess);
  cluster_.reset();
  configure(R"({"instant": true, "release": 2019})");
  make();
  EXPECT_EQ(flap("N3", 3), kQuarantinedError);
}

TEST_F(LostNodes, a_stop_is_no_loss_and_only_one_of_three_is_quarantined) {
  set_property("QuarantineThreshold", 1);
  ASSERT_EQ(stop_service("N3"), kSuccess);
  EXPECT_EQ(start_node("N3"), kSuccess);
  EXPECT_EQ(flap("N3", 1), kQuarantinedError);
  EXPECT_EQ(flap("N2", 1), kSuccess);
}

TEST_F(LostNodes, a_node_joins_when_its_quarantine_ends) {
  set_property("QuarantineThreshold", 1);
  set_property("QuarantineDuration", 1);
  flap("N3", 1);
  EXPECT_TRUE(wait_until([&] { return states() == "UUU"; }, kSoon_ms));
}

class LostHosts : public LostNodes {
 protected:
  void lose_host(DWORD period) {
    set_property("ResiliencyDefaultPeriod", period);
    machine_role_ = new_group("VM");
    machine_ = new_resource(machine_role_, "Machine", "Virtual Machine");
    other_role_ = new_group("Other");
    new_resource(other_role_, "Service");
    for (const Group* each : {&machine_role_, &other_role_})
      ASSERT_EQ(OnlineClusterGroup(each->get(), node("N3").get()), kSuccess);
    lose("N3");
  }
  template <class Object>
  static DWORD flags_of(const Object& object, DWORD code) {
    return as<DWORD>(value_in(of(object, code), "StatusInformation"));
  }

  Group machine_role_, other_role_;
  Resource machine_;
};

TEST_F(LostHosts, a_virtual_machine_stays_unmonitored_and_goes_on_when_its_host_returns) {
  lose_host(3'600);
  EXPECT_EQ(status_of("N3"), DWORD{NodeStatusIsolated});
  EXPECT_EQ(owner(machine_role_), "N3");
  EXPECT_NE(owner(other_role_), "N3");
  EXPECT_EQ(flags_of(machine_role_, CLUSCTL_GROUP_GET_RO_COMMON_PROPERTIES), 0x100U);
  EXPECT_EQ(flags_of(machine_, CLUSCTL_RESOURCE_GET_RO_COMMON_PROPERTIES), 0x40U);
  ASSERT_EQ(start_node("N3"), kSuccess);
  EXPECT_EQ(owner(machine_role_), "N3");
  EXPECT_EQ(state(machine_), ClusterResourceOnline);
  EXPECT_EQ(flags_of(machine_role_, CLUSCTL_GROUP_GET_RO_COMMON_PROPERTIES), 0U);
}

TEST_F(LostHosts, a_virtual_machine_fails_over_after_the_period) {
  lose_host(1);
  EXPECT_TRUE(wait_until([&] { return owner(machine_role_) != "N3"; }, kSoon_ms));
  EXPECT_EQ(state(machine_), ClusterResourceOnline);
  EXPECT_EQ(status_of("N3"), DWORD{NodeStatusNormal});
}

TEST_F(LostHosts, a_virtual_machine_can_be_moved_from_an_isolated_host) {
  lose_host(3'600);
  MoveClusterGroup(machine_role_.get(), node("N2").get());
  EXPECT_EQ(owner(machine_role_), "N2");
  EXPECT_EQ(state(machine_), ClusterResourceOnline);
}

TEST_F(LostHosts, level_one_fails_over_at_once) {
  set_property("ResiliencyLevel", 1);
  lose_host(3'600);
  EXPECT_NE(owner(machine_role_), "N3");
}

// ---- group states ---------------------------------------------------------------------------------------------------

class RestartedResource : public RunningTest {};

// https://github.com/dataplat/dbatools/pull/10673: the restart of SQL Server leaves its CEIP service offline.
TEST_F(RestartedResource, a_dependent_that_stays_offline_leaves_the_group_partially_online) {
  make();
  const Group role = new_group("SQL");
  const Resource server = new_resource(role, "Server"), agent = new_resource(role, "Agent");
  const Resource telemetry = new_resource(role, "CEIP");
  for (const Resource* each : {&agent, &telemetry})
    ASSERT_EQ(AddClusterResourceDependency(each->get(), server.get()), kSuccess);
  ASSERT_EQ(OnlineClusterGroup(role.get(), nullptr), kSuccess);
  ASSERT_EQ(OfflineClusterResource(server.get()), kSuccess);
  ASSERT_EQ(OnlineClusterResource(agent.get()), kSuccess);
  EXPECT_EQ(state(role), ClusterGroupPartialOnline);
}

}  // namespace
}  // namespace clus::test
