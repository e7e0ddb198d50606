// The GoogleTest fixture. examples/suite/web_test.cpp runs with it.
#include <gtest/gtest-spi.h>

#include <clusapi/gtest.hpp>

namespace {

struct GtestFixture : clusapi::ClusterTest {
  GtestFixture() { options.instant = true; }
};

TEST_F(GtestFixture, ends_with_what_the_test_has_left_and_lets_the_next_begin) {
  AddGroup("It's $Web", "N2");
  const HGROUP group = OpenClusterGroup(Handle(), CLUSAPI_TEXT("It's $Web"));
  TearDown();
  EXPECT_EQ(Warnings(), Words{"The test left handles open: group \"It's $Web\" from OpenClusterGroup."});
  EXPECT_FALSE(CloseClusterGroup(group));
  EXPECT_FALSE(std::filesystem::exists(Folder()));
  EXPECT_THROW(Ctl({"show"}), std::runtime_error);
  options.nodes.emplace();
  SetUp();
  EXPECT_EQ(OpenCluster(nullptr), nullptr);
}

TEST_F(GtestFixture, holds_and_releases_a_stop) {
  AddGroup("Web", "N1");
  Hold("Web", "stop");
  Ctl({"group", "offline", "Web"});
  EXPECT_EQ(State("resource", "Web"), "OfflinePending");
  Release("Web");
  EXPECT_EQ(State("resource", "Web"), "Offline");
  EXPECT_THROW(Release("Web"), std::runtime_error);
}

TEST_F(GtestFixture, fails_a_test_that_sets_an_option_too_late) {
  options.strict = true;
  EXPECT_NONFATAL_FAILURE(TearDown(), "after SetUp()");
}

TEST_F(GtestFixture, runs_agents_on_nodes) {
  const int brief = StartAgent("N3", {"hostname"});
  EXPECT_EQ(WaitForAgent(brief), 0);
  EXPECT_EQ(AgentOutput(brief).substr(0, 2), "N3");
  EXPECT_THROW(StartAgent("N3", {"no-such-program"}), std::runtime_error);

  const Words lasting{CLUSAPI_CLUSCTL, "wait", "group", "Not there", "--appear", "--timeout=600000"};
  const int first = StartAgent("N1", lasting), second = StartAgent("N2", lasting);
  NodeDown("N1");
  EXPECT_EQ(WaitForAgent(first), 137);
  EXPECT_EQ(AgentExitCode(second), std::nullopt);
  StopAgent(second);
  EXPECT_EQ(AgentExitCode(second), 137);
}

struct GtestFixtureOnNode : clusapi::ClusterTest {
  GtestFixtureOnNode() { options.computer_name = "N2"; }
};

TEST_F(GtestFixtureOnNode, gives_its_children_the_name_until_it_ends) {
  EXPECT_EQ(clusapi::detail::OutputOf("hostname"), "N2\n");
  TearDown();
  EXPECT_EQ(Warnings(), Words());
  clusapi::detail::Variables variables;
  variables.Set("CLUSAPI_COMPUTER_NAME", "N2");
  EXPECT_NE(clusapi::detail::OutputOf("hostname"), "N2\n");
}

}  // namespace
