// A creation that succeeds without a warning, while a minority of its nodes is not up yet.
#include "setup_lab.hpp"

namespace clus::test {
namespace {

constexpr int kHour_ms = 3'600'000;

class LateNode : public SetupLab {
 protected:
  static void delay(const Names& nodes, int times = 9) {
    fail_phase("create", 302, {{"at", "return"}, {"nodes", nodes}, {"delay", kHour_ms}, {"times", times}});
  }
  static void advance_minutes(int minutes) { request("clock advance", {{"ms", minutes * 60'000}}); }

  // One letter for each node: Up, Down or Joining.
  std::string states() const {
    std::string letters;
    for (const std::string& node : listed(cluster_, CLUSTER_ENUM_NODE)) {
      const CLUSTER_NODE_STATE now = state_of(cluster_, node);
      letters += now == ClusterNodeUp ? 'U' : now == ClusterNodeDown ? 'D' : now == ClusterNodeJoining ? 'J' : '?';
    }
    return letters;
  }

  void expect_clean_reports() const {
    expect_frames(reports_.lines);
    for (const Line& line : reports_.lines) {
      EXPECT_EQ(line.status, kSuccess) << line;
      EXPECT_EQ(line.severity, DWORD{ClusterSetupPhaseInformational}) << line;
    }
  }

  void expect_third_to_be_late() {
    EXPECT_EQ(states(), "UUD");
    advance_minutes(25);
    EXPECT_EQ(states(), "UUD");
    advance_minutes(5);
    EXPECT_EQ(states(), "UUJ");
    advance_minutes(25);
    EXPECT_EQ(states(), "UUJ");
    advance_minutes(5);
    EXPECT_EQ(states(), "UUU");
  }
};

TEST_F(LateNode, of_a_stored_fault_is_down_then_joining_then_up) {
  delay({"N3"});
  ASSERT_EQ(form("C1", numbered("N", 3)), kSuccess);
  expect_clean_reports();
  expect_third_to_be_late();
  EXPECT_EQ(request("fault hits", {{"number", 1}}).at("hits"), 1);
}

TEST_F(LateNode, of_a_scenario_is_late_in_instant_mode_and_without_a_callback) {
  configure(R"({"instant": true,
                "scenario": {"phases": {"phase": "NodeUp", "at": "return", "nodes": ["n3"], "delay_ms": "1h"}}})");
  cluster_ = create("C1", numbered("N", 3));
  expect_third_to_be_late();
  EXPECT_FALSE(has_text(log_text(), "had no effect"));
}

TEST_F(LateNode, has_an_event_for_each_state) {
  delay({"N3"});
  ASSERT_EQ(form("C1", numbered("N", 3)), kSuccess);
  const NOTIFY_FILTER_AND_TYPE filter{CLUSTER_OBJECT_TYPE_NODE, CLUSTER_CHANGE_NODE_STATE_V2};
  const Closing<HCHANGE> port(CreateClusterNotifyPortV2(static_cast<HCHANGE>(INVALID_HANDLE_VALUE), cluster_.get(),
                                                        const_cast<NOTIFY_FILTER_AND_TYPE*>(&filter), 1, 0));
  advance_minutes(60);
  for (const CLUSTER_NODE_STATE expected : {ClusterNodeJoining, ClusterNodeUp}) {
    DWORD_PTR key = 0;
    NOTIFY_FILTER_AND_TYPE heard{};
    CLUSTER_NODE_STATE now = ClusterNodeStateUnknown;
    WCHAR name[64];
    DWORD cb = sizeof now, cch = 64;
    ASSERT_EQ(GetClusterNotifyV2(port.get(), &key, &heard, reinterpret_cast<BYTE*>(&now), &cb, nullptr, nullptr,
                                 nullptr, nullptr, name, &cch, nullptr, nullptr, 60'000),
              kSuccess);
    EXPECT_EQ(narrow(name), "N3");
    EXPECT_EQ(now, expected);
  }
}

TEST_F(LateNode, can_be_the_first_and_is_never_seen_up_during_the_call) {
  delay({"N1"});
  Recorder recorder;
  recorder.then = [](const Line& line) {
    if (line.type == ClusterSetupPhaseEnd && line.phase >= 200 && line.phase <= 206) {
      EXPECT_EQ(state_of(open("N2"), "N1"), ClusterNodeDown) << line;
    }
    return TRUE;
  };
  Request wanted("C1", numbered("N", 3), {{"10.1.0.10", 24}});
  cluster_ = create(wanted, &recorder);
  EXPECT_EQ(states(), "DUU");
  EXPECT_EQ(owner(group("Cluster Group")), "N2");
  EXPECT_EQ(state(resource("Cluster Name")), ClusterResourceOnline);
}

TEST_F(LateNode, counts_its_delay_from_the_return) {
  configure(R"({"timeouts": {"create_ms": "1h"}})");
  delay({"N3"});
  Recorder recorder;
  recorder.then = [](const Line& line) {
    if (line.type == ClusterSetupPhaseEnd && line.phase == ClusterSetupPhaseCreateGroups) advance_minutes(45);
    return TRUE;
  };
  cluster_ = create("C1", numbered("N", 3), &recorder);
  expect_third_to_be_late();
}

// The callback lets the time of the slow phase pass, and then clears its fault, so that the call need not wait.
TEST_F(LateNode, stays_down_during_a_phase_that_outlasts_the_timeout) {
  delay({"N3"});
  fail_phase("create", 203, {{"delay", kHour_ms}});
  Recorder recorder;
  recorder.then = [](const Line& line) {
    if (line.type == ClusterSetupPhaseEnd && line.phase == ClusterSetupPhaseCreateResourceTypes) {
      advance_minutes(60);
      request("fault clear", {{"numbers", {2}}});
    }
    return TRUE;
  };
  cluster_ = create("C1", numbered("N", 3), &recorder);
  expect_third_to_be_late();
}

TEST_F(LateNode, never_costs_the_majority) {
  delay(numbered("N", 5));
  fail_phase("create", 105, {{"node", "N5"}, {"times", 1000}});
  configure(R"({"timeouts": {"rejoin_ms": "1h"}})");
  ASSERT_EQ(form("C1", numbered("N", 5)), kSuccess);
  EXPECT_EQ(states(), "DUUUD");
  EXPECT_TRUE(has_text(advisories(), "The delay of N2 after CreateCluster has no effect"));
}

TEST_F(LateNode, consumes_one_count_each) {
  delay({"N4", "N5"}, 1);
  ASSERT_EQ(form("C1", numbered("N", 5)), kSuccess);
  expect_clean_reports();
  EXPECT_EQ(states(), "UUUDU");
}

TEST_F(LateNode, obeys_commands_meanwhile) {
  delay({"N4", "N5"});
  ASSERT_EQ(form("C1", numbered("N", 5)), kSuccess);
  request("node up", {{"node", "N4"}});
  request("node down", {{"node", "N5"}});
  EXPECT_EQ(states(), "UUUUD");
  request("computer reboot", {{"name", "N4"}});
  advance_minutes(1);
  EXPECT_EQ(states(), "UUUUD");
  advance_minutes(60);
  EXPECT_EQ(states(), "UUUUD");
}

TEST_F(LateNode, needs_its_call_its_phase_a_delay_and_nodes) {
  const Json valid = {{"call", "create"}, {"phase", 302}, {"at", "return"}, {"node", "N3"}, {"delay", 1}};
  const Json changes[] = {
      {{"call", "add"}}, {{"phase", 105}}, {{"error", 5}}, {{"delay", nullptr}}, {{"node", nullptr}}};
  for (const Json& change : changes) {
    Json fault = valid, answer;
    fault.merge_patch(change);
    EXPECT_EQ(try_request("fault add", fault, "C1", answer), kInvalidParameter) << change;
  }
  request("fault add", valid);
}

}  // namespace
}  // namespace clus::test
