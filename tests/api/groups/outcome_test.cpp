// ClusapiGetOutcome and ClusapiGetExplanation, and the causes of what groups and resources refuse.
#include "clusapi/outcome.h"

#include "../failures.hpp"
#include "../running_fixture.hpp"
#include "clusapi/testing.h"

namespace clus::test {
namespace {

class Outcomes : public RunningTest {
 protected:
  void make_web() {
    make();
    web_ = new_group("Web");
    app_ = new_resource(web_, "App");
  }
  static void expect_told(DWORD result, DWORD expected, const std::string& words) {
    EXPECT_EQ(result, expected);
    EXPECT_NE(cause().find(words), std::string::npos) << cause();
  }
  static DWORD awaited(HANDLE object, DWORD goal) {
    DWORD outcome = kPending;
    wait_until([&] { return (outcome = ClusapiGetOutcome(object, goal)) != kPending; }, 60'000);
    return outcome;
  }
  static std::string explanation(HANDLE object, DWORD topic) {
    WCHAR text[1'000];
    DWORD count = 1'000;
    const DWORD result = ClusapiGetExplanation(object, topic, nullptr, text, &count);
    return result == kSuccess ? narrow(text) : "error " + std::to_string(result);
  }

  Group web_;
  Resource app_;
};

TEST_F(Outcomes, who_waits_for_a_group_learns_which_resource_has_failed_and_why) {
  make_web();
  const Resource address = new_resource(web_, "Address", "IP Address");
  set(address, "RestartDelay", 1);
  expect_told(OnlineClusterGroup(web_.get(), nullptr), ERROR_RESOURCE_FAILED, "\"Address\" failed to come online on");
  expect_told(awaited(web_.get(), CLUSAPI_GOAL_ONLINE), ERROR_RESOURCE_FAILED, "Set this private property");
  EXPECT_EQ(ClusapiGetOutcome(app_.get(), CLUSAPI_GOAL_ONLINE), kSuccess);
  EXPECT_NE(explanation(address.get(), CLUSAPI_EXPLAIN_LAST_FAILURE).find("on " + owner(web_)), std::string::npos);
  EXPECT_EQ(explanation(web_.get(), CLUSAPI_EXPLAIN_LAST_FAILURE),
            explanation(address.get(), CLUSAPI_EXPLAIN_LAST_FAILURE));
  EXPECT_EQ(explanation(app_.get(), CLUSAPI_EXPLAIN_LAST_FAILURE), "error 1168");
}

TEST_F(Outcomes, a_synchronous_start_has_the_cause_of_a_later_failure) {
  configure(R"({"timeouts": {"online_ms": 20}, "scenario": {"resources": {"App": {"status": 31}}}})");
  make_web();
  expect_told(OnlineClusterGroupEx(web_.get(), nullptr, CLUSAPI_GROUP_ONLINE_SYNCHRONOUS, nullptr, 0),
              ERROR_RESOURCE_FAILED, "with ERROR_GEN_FAILURE (31). The scenario");
}

TEST_F(Outcomes, a_wait_for_a_group_that_nobody_starts_ends_at_once) {
  make_web();
  const Group data = new_group("Data");
  const Resource disk = new_resource(data, "Disk");
  ASSERT_EQ(AddClusterGroupDependency(web_.get(), data.get()), kSuccess);
  ASSERT_EQ(OnlineClusterResource(app_.get()), kPending);
  expect_told(ClusapiGetOutcome(web_.get(), CLUSAPI_GOAL_ONLINE), ERROR_RESOURCE_NOT_ONLINE, "for group \"Data\"");
  EXPECT_EQ(ClusapiGetOutcome(web_.get(), CLUSAPI_GOAL_SETTLED), kSuccess);
  ASSERT_EQ(OnlineClusterGroup(data.get(), nullptr), kSuccess);
  EXPECT_EQ(awaited(web_.get(), CLUSAPI_GOAL_ONLINE), kSuccess);
  EXPECT_EQ(explanation(web_.get(), CLUSAPI_EXPLAIN_WAIT), "error 1168");
}

TEST_F(Outcomes, a_move_that_a_rule_forbids_has_its_cause) {
  make_web();
  const Group data = new_group("Data");
  const Resource disk = new_resource(data, "Disk");
  const Text rule = wide("Apart");
  ASSERT_EQ(ClusterCreateAffinityRule(cluster_.get(), rule.c_str(), CLUS_AFFINITY_RULE_DIFFERENT_NODE), kSuccess);
  for (HGROUP group : {web_.get(), data.get()})
    ASSERT_EQ(ClusterAddGroupToAffinityRule(cluster_.get(), rule.c_str(), group), kSuccess);
  ASSERT_EQ(OnlineClusterGroup(data.get(), node("N3").get()), kSuccess);
  expect_told(MoveClusterGroup(web_.get(), node("N3").get()), 5971, "keeps it from N3");
}

TEST_F(Outcomes, an_explanation_follows_the_rules_of_buffers) {
  make_web();
  ASSERT_EQ(MoveClusterGroup(web_.get(), node("N3").get()), kSuccess);
  FILETIME time{};
  DWORD count = 0;
  EXPECT_EQ(ClusapiGetExplanation(app_.get(), CLUSAPI_EXPLAIN_LAST_MOVE, &time, nullptr, &count),
            DWORD{ERROR_MORE_DATA});
  EXPECT_EQ(time.dwHighDateTime, 0U);
  Text text(++count, 0);
  EXPECT_EQ(ClusapiGetExplanation(app_.get(), CLUSAPI_EXPLAIN_LAST_MOVE, &time, text.data(), &count), kSuccess);
  EXPECT_EQ(count, text.size() - 1);
  EXPECT_TRUE(narrow(text.c_str()).ends_with("to N3, because a program requested it.")) << narrow(text.c_str());
  EXPECT_GT(time.dwHighDateTime, 0x01D00000U) << "after 2014";
}

class MoveOutcomes : public Outcomes {
 protected:
  // Web runs on N1, and N2 is its only other possible owner.
  void start_web() {
    make_web();
    set(app_, "RestartThreshold", 0);
    EXPECT_EQ(RemoveClusterResourceNode(app_.get(), node("N3").get()), kSuccess);
    OnlineClusterGroup(web_.get(), node("N1").get());
    EXPECT_EQ(awaited(web_.get(), CLUSAPI_GOAL_ONLINE), kSuccess);
  }
  static void fail_starts_on_second() {
    HCLUSTEST session = nullptr;
    ASSERT_EQ(ClusapiTestOpen(CLUSAPI_TEST_VERSION, nullptr, nullptr, &session), kSuccess);
    EXPECT_EQ(ClusapiTestRequest(session, "C1", "fault add", R"({"kind": "resource", "name": "App", "nodes": ["N2"]})",
                                 nullptr),
              kSuccess)
        << cause();
    ClusapiTestClose(session);
  }
  DWORD move_to(const char* name) {
    MoveClusterGroup(web_.get(), node(name).get());
    return awaited(web_.get(), CLUSAPI_GOAL_MOVED);
  }
  DWORD drain_first() {
    PauseClusterNodeEx(node("N1").get(), TRUE, CLUSAPI_NODE_PAUSE_REMAIN_ON_PAUSED_NODE_ON_MOVE_ERROR, nullptr);
    return awaited(node("N1").get(), CLUSAPI_GOAL_DRAINED);
  }
};

TEST_F(MoveOutcomes, a_move_and_a_drain_succeed_when_the_group_has_left) {
  start_web();
  EXPECT_EQ(ClusapiGetOutcome(node("N1").get(), CLUSAPI_GOAL_DRAINED), DWORD{ERROR_CLUSTER_NODE_NOT_PAUSED});
  for (const char* target : {"N2", "N1", "N1"}) EXPECT_EQ(move_to(target), kSuccess) << cause();
  EXPECT_EQ(drain_first(), kSuccess);
  EXPECT_EQ(owner(web_), "N2");
}

TEST_F(MoveOutcomes, both_are_pending_while_the_group_stops) {
  hold_stops();
  start_web();
  MoveClusterGroup(web_.get(), nullptr);
  EXPECT_EQ(ClusapiGetOutcome(web_.get(), CLUSAPI_GOAL_MOVED), kPending);
  PauseClusterNodeEx(node("N1").get(), TRUE, 0, nullptr);
  EXPECT_EQ(ClusapiGetOutcome(node("N1").get(), CLUSAPI_GOAL_DRAINED), kPending);
}

TEST_F(MoveOutcomes, a_move_that_comes_back_has_failed) {
  start_web();
  fail_starts_on_second();
  expect_told(move_to("N2"), ERROR_RESOURCE_FAILED, "moved from N2 to N1");
}

TEST_F(MoveOutcomes, a_drain_that_leaves_a_group_behind_has_failed) {
  start_web();
  EXPECT_EQ(RemoveClusterResourceNode(app_.get(), node("N2").get()), kSuccess);
  expect_told(drain_first(), ERROR_HOST_NODE_NOT_AVAILABLE, "\"Web\" stays on N1");
}

TEST_F(MoveOutcomes, a_drain_that_leaves_a_group_down_has_failed) {
  start_web();
  fail_starts_on_second();
  expect_told(drain_first(), ERROR_RESOURCE_FAILED, "has moved to N2, but is not online");
}

TEST_F(Outcomes, a_simulated_cluster_and_its_resources_are_not_real) {
  make_web();
  EXPECT_EQ(explanation(cluster_.get(), CLUSAPI_EXPLAIN_REAL), "error 1168");
  EXPECT_EQ(explanation(app_.get(), CLUSAPI_EXPLAIN_REAL), "error 1168");
}

TEST_F(Outcomes, wrong_arguments_are_refused) {
  make_web();
  EXPECT_EQ(ClusapiGetOutcome(web_.get(), 5), kInvalidParameter);
  EXPECT_EQ(ClusapiGetOutcome(web_.get(), CLUSAPI_GOAL_DRAINED), kInvalidHandle);
  EXPECT_EQ(ClusapiGetOutcome(app_.get(), CLUSAPI_GOAL_MOVED), kInvalidHandle);
  EXPECT_EQ(explanation(app_.get(), 4), "error 87");
  EXPECT_EQ(explanation(web_.get(), CLUSAPI_EXPLAIN_REAL), "error 87");
  EXPECT_EQ(ClusapiGetExplanation(web_.get(), CLUSAPI_EXPLAIN_WAIT, nullptr, nullptr, nullptr), kInvalidParameter);
  for (HANDLE other : {HANDLE{}, static_cast<HANDLE>(cluster_.get())}) {
    EXPECT_EQ(ClusapiGetOutcome(other, CLUSAPI_GOAL_ONLINE), kInvalidHandle);
    EXPECT_EQ(explanation(other, CLUSAPI_EXPLAIN_WAIT), "error 6");
  }
  ASSERT_EQ(DestroyClusterGroup(web_.get()), kSuccess);
  EXPECT_EQ(ClusapiGetOutcome(web_.get(), CLUSAPI_GOAL_ONLINE), DWORD{ERROR_GROUP_NOT_AVAILABLE});
  EXPECT_EQ(ClusapiGetOutcome(app_.get(), CLUSAPI_GOAL_ONLINE), DWORD{ERROR_RESOURCE_NOT_AVAILABLE});
}

}  // namespace
}  // namespace clus::test
