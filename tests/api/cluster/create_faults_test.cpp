// CreateCluster when nodes or resources fail: what comes back, what is reported, and what is left.
#include <chrono>

#include "../cluster_fixture.hpp"

namespace clus::test {
namespace {

using Names = std::vector<std::string>;

constexpr DWORD kWarning = ClusterSetupPhaseWarning, kFatal = ClusterSetupPhaseFatal;

class CreateFaults : public ClusterTest {
 protected:
  // Short repeats, so that what is unreachable is given up on soon.
  void scenario(const std::string& nodes, const std::string& resources = "{}") {
    configure(R"({"timeouts": {"retry_ms": 1, "retries": 2, "grace_ms": 60000, "rejoin_ms": 20},
                  "scenario": {"nodes": )" + nodes + R"(, "resources": )" + resources + "}}");
  }
  // With the last handle closed and the faults gone, the same create succeeds.
  void expect_success_without_faults(const Names& nodes) {
    configure_nothing();
    const Cluster cluster = create("C1", nodes);
    ASSERT_NE(cluster, nullptr) << GetLastError();
    EXPECT_EQ(listed(cluster, CLUSTER_ENUM_NODE), nodes);
  }
};

// ---- too few nodes ------------------------------------------------------------------------------------------------

struct FaultRow {
  const char* name;
  const char* nodes;      // of N1, N2 and N3
  DWORD error;
};
std::ostream& operator<<(std::ostream& out, const FaultRow& row) { return out << row.name; }

class CreateWithoutMajority : public CreateFaults, public ::testing::WithParamInterface<FaultRow> {};

TEST_P(CreateWithoutMajority, fails_and_leaves_nothing) {
  scenario(GetParam().nodes);
  Recorder recorder;
  EXPECT_EQ(create("C1", {"N1", "N2", "N3"}, &recorder), nullptr);
  EXPECT_EQ(GetLastError(), GetParam().error);
  EXPECT_FALSE(recorder.late);
  expect_frames(recorder.lines);
  EXPECT_FALSE(recorder.of(ClusterSetupPhaseFailureCleanup).empty());
  expect_nothing_left("C1", {"N1", "N2", "N3"});
  expect_success_without_faults({"N1", "N2", "N3"});
}

INSTANTIATE_TEST_SUITE_P(
    Faults, CreateWithoutMajority,
    ::testing::Values(
        FaultRow{"two_refuse_their_version", R"({"N2": {"phase": 100, "status": 5075}, "N3": {"phase": 100, "status": 5075}})",
            ERROR_CLUSTER_INCOMPATIBLE_VERSIONS},
        FaultRow{"two_are_members_elsewhere", R"({"N2": {"already_member": true}, "N3": {"already_member": true}})",
            ERROR_CLUSTER_NODE_ALREADY_MEMBER},
        FaultRow{"two_are_out_of_reach", R"({"N1": {"unreachable": true}, "N3": {"unreachable": true}})",
            RPC_S_SERVER_UNAVAILABLE},
        FaultRow{"two_do_not_start", R"({"N1": {"phase": 105, "status": 1066}, "N2": {"phase": 105, "status": 1066}})", 1066},
        FaultRow{"two_do_not_come_up", R"({"N2": {"phase": 302, "status": 1067}, "N3": {"phase": 302, "status": 1067}})", 1067},
        FaultRow{"all_fail", R"({"*": {"phase": 103, "status": 31}})", 31},
        FaultRow{"the_first_failure_is_not_the_one_that_decides",
            R"({"N1": {"phase": 102, "status": 31}, "N3": {"phase": 104, "status": 8}})", 8},
        FaultRow{"one_fails_and_one_is_out_of_reach_later",
            R"({"N1": {"phase": 102, "status": 31}, "N3": {"phase": 301, "unreachable": true}})", 1722}),
    [](const auto& row) { return std::string(row.param.name); });

TEST_F(CreateFaults, of_the_only_node_are_fatal) {
  scenario(R"({"N1": {"phase": 104, "status": 5}})");
  Recorder recorder;
  EXPECT_EQ(create("C1", {"N1"}, &recorder), nullptr);
  EXPECT_EQ(GetLastError(), DWORD{ERROR_ACCESS_DENIED});
  const Line end = recorder.end_of(ClusterSetupPhaseConfigureClusSvc);
  EXPECT_EQ(end.severity, kFatal);
  EXPECT_EQ(end.status, DWORD{ERROR_ACCESS_DENIED});
  expect_frames(recorder.lines);
  expect_nothing_left("C1", {"N1"});
}

TEST_F(CreateFaults, that_end_the_call_end_the_forming_phase_as_a_failure) {
  scenario(R"({"N1": {"phase": 105, "status": 1066}})");
  Recorder recorder;
  EXPECT_EQ(create("C1", {"N1"}, &recorder), nullptr);
  const Line end = recorder.end_of(ClusterSetupPhaseFormingCluster);
  EXPECT_EQ(end.severity, kFatal);
  EXPECT_EQ(end.status, 1066U);
  EXPECT_EQ(end.object, "C1");
}

TEST_F(CreateFaults, of_the_clean_up_do_not_keep_a_node) {
  scenario(R"({"N1": [{"phase": 105, "status": 1066}, {"phase": 405, "status": 31}]})");
  Recorder recorder;
  EXPECT_EQ(create("C1", {"N1"}, &recorder), nullptr);
  EXPECT_EQ(GetLastError(), 1066U);
  expect_frames(recorder.lines);
  const Line end = recorder.end_of(ClusterSetupPhaseFailureCleanup, "N1");
  EXPECT_EQ(end.severity, kWarning);
  EXPECT_EQ(end.status, 31U);
  expect_success_without_faults({"N1"});
}

// ---- nodes that are late or away ----------------------------------------------------------------------------------

TEST_F(CreateFaults, of_one_node_of_three_that_is_out_of_reach_leave_it_a_member_that_is_down) {
  configure(R"({"timeouts": {"retry_ms": 1, "retries": 2, "grace_ms": 60000, "rejoin_ms": 600000},
                "scenario": {"nodes": {"N3": {"unreachable": true}}}})");
  Recorder recorder;
  const Cluster cluster = create("C1", {"N1", "N2", "N3"}, &recorder);
  ASSERT_NE(cluster, nullptr) << GetLastError();
  expect_frames(recorder.lines);
  EXPECT_EQ(recorder.lines.back().percent, 100U);
  const Line end = recorder.end_of(ClusterSetupPhaseValidateNodeState, "N3");
  EXPECT_EQ(end.severity, kWarning);
  EXPECT_EQ(end.status, DWORD{ERROR_CLUSTER_NODE_UNREACHABLE});
  std::size_t repeats = 0;
  for (const Line& line : recorder.of(ClusterSetupPhaseValidateNodeState, "N3"))
    repeats += line.type == ClusterSetupPhaseContinue && line.severity == kWarning ? 1 : 0;
  EXPECT_EQ(repeats, 2U);
  EXPECT_EQ(listed(cluster, CLUSTER_ENUM_NODE), (Names{"N1", "N2", "N3"}));
  EXPECT_EQ(state_of(cluster, "N3"), ClusterNodeDown);
  EXPECT_EQ(computer_state("N3"), DWORD{ClusterStateNotRunning});
  EXPECT_EQ(state_of(cluster, "N1"), ClusterNodeUp);
}

TEST_F(CreateFaults, that_pass_let_a_node_join_by_itself_later) {
  scenario(R"({"N3": {"phase": 105, "status": 1066, "times": "once"}})");
  const Cluster cluster = create("C1", {"N1", "N2", "N3"});
  ASSERT_NE(cluster, nullptr) << GetLastError();
  EXPECT_TRUE(wait_until([&] { return state_of(cluster, "N3") == ClusterNodeUp; }));
  EXPECT_EQ(computer_state("N3"), DWORD{ClusterStateRunning});
}

TEST_F(CreateFaults, of_a_slow_node_leave_it_joining) {
  configure(R"({"timeouts": {"grace_ms": 20}, "scenario": {"nodes": {"N3": {"phase": 105, "delay_ms": 600000}}}})");
  Recorder recorder;
  const Cluster cluster = create("C1", {"N1", "N2", "N3"}, &recorder);
  ASSERT_NE(cluster, nullptr) << GetLastError();
  EXPECT_EQ(state_of(cluster, "N3"), ClusterNodeJoining);
  EXPECT_EQ(computer_state("N3"), DWORD{ClusterStateNotRunning});
  expect_frames(recorder.lines);
  const Line end = recorder.end_of(ClusterSetupPhaseStartingClusSvc, "N3");
  EXPECT_EQ(end.severity, kWarning);
  EXPECT_EQ(end.status, DWORD{ERROR_TIMEOUT});
}

TEST_F(CreateFaults, of_a_node_that_is_late_but_within_the_grace_do_not_matter) {
  configure(R"({"timeouts": {"grace_ms": 60000}, "scenario": {"nodes": {"N3": {"phase": 105, "delay_ms": 60}}}})");
  Recorder recorder;
  const Cluster cluster = create("C1", {"N1", "N2", "N3"}, &recorder);
  ASSERT_NE(cluster, nullptr) << GetLastError();
  EXPECT_EQ(state_of(cluster, "N3"), ClusterNodeUp);
  for (const Line& line : recorder.lines) EXPECT_EQ(line.status, DWORD{ERROR_SUCCESS}) << line;
}

// ---- the deadline -------------------------------------------------------------------------------------------------

TEST_F(CreateFaults, that_last_beyond_the_deadline_are_a_timeout) {
  configure(R"({"timeouts": {"create_ms": 60, "grace_ms": 20},
                "scenario": {"nodes": {"*": {"phase": 102, "delay_ms": 60000}}}})");
  Recorder recorder;
  EXPECT_EQ(create("C1", {"N1", "N2", "N3"}, &recorder), nullptr);
  EXPECT_EQ(GetLastError(), DWORD{ERROR_TIMEOUT});
  expect_frames(recorder.lines);
  for (const char* node : {"N1", "N2", "N3"}) {
    const Line end = recorder.end_of(ClusterSetupPhaseValidateNetft, node);
    EXPECT_EQ(end.severity, kWarning) << node;
    EXPECT_EQ(end.status, DWORD{ERROR_TIMEOUT}) << node;
  }
  expect_nothing_left("C1", {"N1", "N2", "N3"});
  expect_success_without_faults({"N1", "N2", "N3"});
}

TEST_F(CreateFaults, do_not_outlast_the_deadline_in_the_clean_up) {
  configure(R"({"timeouts": {"create_ms": 30, "grace_ms": 30},
                "scenario": {"nodes": {"N1": [{"phase": 105, "delay_ms": 60000}, {"phase": 405, "delay_ms": 60000}]}}})");
  const auto begin = std::chrono::steady_clock::now();
  Recorder recorder;
  EXPECT_EQ(create("C1", {"N1"}, &recorder), nullptr);
  EXPECT_EQ(GetLastError(), DWORD{ERROR_TIMEOUT});
  EXPECT_LT(std::chrono::steady_clock::now() - begin, std::chrono::seconds(30));
  expect_frames(recorder.lines);
  expect_nothing_left("C1", {"N1"});
}

TEST_F(CreateFaults, at_the_deadline_with_a_majority_leave_a_cluster) {
  configure(R"({"timeouts": {"create_ms": 1000, "grace_ms": 60000},
                "scenario": {"nodes": {"N3": {"phase": 302, "delay_ms": 60000}}}})");
  const Cluster cluster = create("C1", {"N1", "N2", "N3"});
  ASSERT_NE(cluster, nullptr) << GetLastError();
  EXPECT_EQ(state_of(cluster, "N3"), ClusterNodeJoining);
}

// ---- nodes of another cluster -------------------------------------------------------------------------------------

TEST_F(CreateFaults, of_one_node_of_three_that_is_a_member_elsewhere_fail_the_call) {
  const Cluster other = create("C0", {"N3"});
  Recorder recorder;
  EXPECT_EQ(create("C1", {"N1", "N2", "n3"}, &recorder), nullptr);
  EXPECT_EQ(GetLastError(), DWORD{ERROR_CLUSTER_NODE_ALREADY_MEMBER});
  expect_frames(recorder.lines);
  EXPECT_EQ(recorder.end_of(ClusterSetupPhaseValidateNodeState, "N1").status, DWORD{ERROR_REQUEST_ABORTED});
  const Line end = recorder.end_of(ClusterSetupPhaseValidateNodeState, "n3");
  EXPECT_EQ(end.severity, kFatal);
  EXPECT_EQ(end.status, DWORD{ERROR_CLUSTER_NODE_ALREADY_MEMBER});
  recorder.end_of(ClusterSetupPhaseFailureCleanup, "n3");
  expect_nothing_left("C1", {"N1", "N2"});
  EXPECT_EQ(listed(other, CLUSTER_ENUM_NODE), (Names{"N3"}));
  EXPECT_EQ(state_of(other, "N3"), ClusterNodeUp);
}

TEST_F(CreateFaults, of_one_node_of_two_that_is_a_member_elsewhere_fail_the_call) {
  const Cluster other = create("C0", {"N2"});
  Recorder recorder;
  EXPECT_EQ(create("C1", {"N1", "N2"}, &recorder), nullptr);
  EXPECT_EQ(GetLastError(), DWORD{ERROR_CLUSTER_NODE_ALREADY_MEMBER});
  expect_frames(recorder.lines);
  expect_nothing_left("C1", {"N1"});
  EXPECT_EQ(listed(other, CLUSTER_ENUM_NODE), (Names{"N2"}));
  EXPECT_EQ(computer_state("N2"), DWORD{ClusterStateRunning});
}

TEST_F(CreateFaults, of_a_node_that_refuses_after_the_majority_has_joined_leave_all_nodes_free) {
  scenario(R"({"N3": {"phase": 100, "status": 5075, "delay_ms": 10}})");
  EXPECT_EQ(create("C1", {"N1", "N2", "N3"}), nullptr);
  EXPECT_EQ(GetLastError(), DWORD{ERROR_CLUSTER_INCOMPATIBLE_VERSIONS});
  expect_nothing_left("C1", {"N1", "N2", "N3"});
  expect_success_without_faults({"N1", "N2", "N3"});
}

// ---- resources ----------------------------------------------------------------------------------------------------

TEST_F(CreateFaults, of_an_address_are_a_warning) {
  scenario("{}", R"({"Cluster IP Address": {"status": 5057}})");
  Request request("C1", {"N1"}, {{"10.0.0.10", 24}});
  Recorder recorder;
  const Cluster cluster = create(request, &recorder);
  ASSERT_NE(cluster, nullptr) << GetLastError();
  const Line end = recorder.end_of(ClusterSetupPhaseClusterGroupOnline);
  EXPECT_EQ(end.severity, kWarning);
  EXPECT_EQ(end.status, 5057U);
  EXPECT_EQ(end.percent, 100U);
  expect_frames(recorder.lines);
  EXPECT_EQ(listed(cluster, CLUSTER_ENUM_RESOURCE), (Names{"Cluster IP Address", "Cluster Name"}));
}

TEST_F(CreateFaults, of_several_resources_are_told_apart) {
  scenario("{}", R"({"Cluster IP Address": {"status": 5057}, "Cluster IP Address 10.2.0.10": {"status": 5942}, "Cluster Name": {"status": 31}})");
  Request request("C1", {"N1"}, {{"10.0.0.10", 24}, {"10.1.0.10", 24}, {"10.2.0.10", 24}});
  Recorder recorder;
  ASSERT_NE(create(request, &recorder), nullptr) << GetLastError();
  expect_frames(recorder.lines);
  const auto end = [&](const char* address) { return recorder.end_of(ClusterSetupPhaseCreateIPAddressResources, address); };
  EXPECT_EQ(end("Cluster IP Address").status, 5057U);
  EXPECT_EQ(end("Cluster IP Address").severity, kWarning);
  EXPECT_EQ(end("Cluster IP Address 10.1.0.10").status, DWORD{ERROR_SUCCESS});
  EXPECT_EQ(end("Cluster IP Address 10.2.0.10").status, 5942U);
  EXPECT_EQ(recorder.end_of(ClusterSetupPhaseCreateNetworkName).status, 31U);
  EXPECT_EQ(recorder.end_of(ClusterSetupPhaseClusterGroupOnline).status, 5057U) << "of the first";
}

TEST_F(CreateFaults, of_an_address_that_another_cluster_has_are_a_warning) {
  Request first("C1", {"N1"}, {{"10.0.0.10", 24}}), second("C2", {"N2"}, {{"10.0.0.10", 24}, {"10.0.0.0", 24}}),
      third("C3", {"N3"}, {{"10.0.0.10", 24}});
  const Cluster cluster = create(first);
  Recorder recorder;
  EXPECT_NE(create(second, &recorder), nullptr) << GetLastError();
  const auto end = [&](const char* address) { return recorder.end_of(ClusterSetupPhaseCreateIPAddressResources, address); };
  EXPECT_EQ(end("Cluster IP Address").status, DWORD{ERROR_CLUSTER_IPADDR_IN_USE});
  EXPECT_EQ(end("Cluster IP Address").severity, kWarning);
  EXPECT_EQ(end("Cluster IP Address 10.0.0.0").status, DWORD{ERROR_SUCCESS}) << "a leased one is nobody else's";
  EXPECT_EQ(recorder.end_of(ClusterSetupPhaseCreateNetworkName).status, DWORD{ERROR_SUCCESS}) << "it has another address";
  EXPECT_NE(log_text().find(R"(10.0.0.10 is in use by resource "Cluster IP Address" of cluster C1)"), std::string::npos) << log_text();

  ASSERT_EQ(destroy(cluster), DWORD{ERROR_SUCCESS});
  Recorder later;
  EXPECT_NE(create(third, &later), nullptr) << GetLastError();
  EXPECT_EQ(later.end_of(ClusterSetupPhaseClusterGroupOnline).status, DWORD{ERROR_SUCCESS})
      << "the cluster that has it is gone, and the other one's did not come online";
}

TEST_F(CreateFaults, of_the_name_are_a_warning) {
  scenario("{}", R"({"cluster name": {"status": 5942}})");
  Request request("C1", {"N1"}, {{"10.0.0.10", 24}});
  Recorder recorder;
  ASSERT_NE(create(request, &recorder), nullptr) << GetLastError();
  EXPECT_EQ(recorder.end_of(ClusterSetupPhaseClusterGroupOnline).status, 5942U);
  EXPECT_EQ(recorder.end_of(ClusterSetupPhaseCreateNetworkName).status, 5942U);
  EXPECT_EQ(recorder.end_of(ClusterSetupPhaseCreateIPAddressResources).status, DWORD{ERROR_SUCCESS});
}

TEST_F(CreateFaults, of_resources_that_are_not_made_do_not_matter) {
  scenario("{}", R"({"*": {"status": 5057}})");
  Recorder recorder;
  ASSERT_NE(create("C1", {"N1"}, &recorder), nullptr) << GetLastError();
  EXPECT_EQ(recorder.end_of(ClusterSetupPhaseClusterGroupOnline).severity,
            static_cast<DWORD>(ClusterSetupPhaseInformational));
}

}  // namespace
}  // namespace clus::test
