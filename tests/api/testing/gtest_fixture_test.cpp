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
