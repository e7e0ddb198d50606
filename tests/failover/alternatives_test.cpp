// A name that depends on "a or b", where only N1 may own a, and only N2 may own b.
#include "stage.hpp"

namespace clus::failover::test {
namespace {

class Alternatives : public Stage {
 protected:
  Alternatives() {
    add("a").possible = {1};
    add("b").possible = {2};
    add("name", {{0, 1}});
    play();
  }

  void expect_online_on(NodeNumber node) {
    play();
    EXPECT_EQ(group_.place.owner(), node);
    EXPECT_EQ(states(),
              (std::vector{node == 1 ? S::Online : S::Offline, node == 2 ? S::Online : S::Offline, S::Online}));
    EXPECT_EQ(outcome(group_, world_), Error::None);
  }
};

TEST_F(Alternatives, move_only_to_nodes_that_may_own_one_of_them) {
  expect_online_on(1);
  EXPECT_EQ(move(group_, world_, {3}), Error::HostNodeNotGroupOwner);
  EXPECT_EQ(move(group_, world_, {2}), Error::None);
  expect_online_on(2);
}

TEST_F(Alternatives, leave_a_lost_node_and_fail_back) {
  group_.preferred = {1, 3};
  group_.goes_back = true;
  node(1).up = false;
  expect_online_on(2);
  node(1).up = true;
  expect_online_on(1);
}

TEST_F(Alternatives, fail_over_and_are_drained) {
  group_.resources[0].restarts = 0;
  ASSERT_EQ(fail(group_, 0, Error::GenFailure, world_), Error::None);
  expect_online_on(2);
  node(2).paused = true;
  group_.place.drain(kAnyNode, false);
  expect_online_on(1);
}

TEST_F(Alternatives, rule_a_node_out_if_another_resource_needs_just_that_one) {
  add("service", {{0}});
  EXPECT_FALSE(can_host(group_, 2));
}

TEST_F(Alternatives, rule_a_node_out_that_lacks_the_subnet_of_the_other) {
  group_.resources[1].off_network = {2};
  EXPECT_FALSE(can_host(group_, 2));
}

TEST_F(Alternatives, start_one_that_was_offline_where_no_other_can_run) {
  ASSERT_EQ(stop(group_, 1, world_, {}), Error::None);
  ASSERT_EQ(move(group_, world_, {2}), Error::None);
  expect_online_on(2);
  ASSERT_EQ(stop(group_, 1, world_, {}), Error::None);
  play();
  EXPECT_TRUE(is_offline(group_));
}

TEST_F(Alternatives, stay_offline_if_only_their_subnets_differ) {
  for (const NodeNumber each : {0U, 1U}) {
    group_.resources[each].possible = {1, 2};
    group_.resources[each].off_network = {2 - each};
  }
  ASSERT_EQ(stop(group_, 1, world_, {}), Error::None);
  ASSERT_EQ(move(group_, world_, {2}), Error::None);
  play();
  EXPECT_EQ(states()[1], S::Offline);
}

TEST_F(Alternatives, take_only_an_offline_group_to_their_node) {
  EXPECT_EQ(start(group_, 1, world_, {}), Error::NodeCannotHost);
  stop(group_, world_);
  play();
  EXPECT_EQ(start(group_, 1, world_, {}), Error::None);
  play();
  EXPECT_EQ(group_.place.owner(), 2U);
  EXPECT_EQ(states(), (std::vector{S::Offline, S::Online, S::Offline}));
}

}  // namespace
}  // namespace clus::failover::test
