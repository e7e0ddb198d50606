#include "failover/links.hpp"

#include "failover/moves.hpp"
#include "failover/subnets.hpp"
#include "stage.hpp"

namespace clus::failover::test {
namespace {

class LostLinks : public Stage {
 protected:
  LostLinks() {
    add("address").without_link.emplace();
    add("service", {{0}});
    play();
  }

  Resource& address() { return group_.resources[0]; }
  void runner_sees_loss(Error status = kNetworkNotAvailable) { report("address", address().order.number, status); }
  void cluster_sees_loss_on(std::vector<NodeNumber> nodes) {
    address().without_link = std::move(nodes);
    play();
  }
  bool serves_on(NodeNumber node) const {
    return group_.place.owner() == node && states() == std::vector{S::Online, S::Online};
  }
};

TEST_F(LostLinks, a_group_leaves_for_a_node_with_a_link_also_when_no_failover_is_left) {
  group_.failovers_allowed = 0;
  runner_sees_loss();
  cluster_sees_loss_on({1, 2});
  EXPECT_TRUE(serves_on(3));
  EXPECT_EQ(group_.failovers.count, 0U);
  EXPECT_EQ(group_.last_move.culprit, "address");
}

TEST_F(LostLinks, an_address_waits_without_a_timer_and_starts_with_the_first_link) {
  runner_sees_loss(Error::NetworkNotFound);
  cluster_sees_loss_on({1, 2, 3});
  EXPECT_EQ(states(), (std::vector{S::Failed, S::Offline}));
  EXPECT_EQ(group_.due_ms, 0);
  cluster_sees_loss_on({2, 3});
  EXPECT_TRUE(serves_on(1));
  runner_sees_loss();
  cluster_sees_loss_on({1, 2, 3});
  cluster_sees_loss_on({1, 3});
  EXPECT_TRUE(serves_on(2));
}

TEST_F(LostLinks, losses_too_short_for_the_cluster_to_see_use_up_no_restart) {
  for (int loss = 0; loss < 5; ++loss) {
    runner_sees_loss();
    EXPECT_EQ(play_out(), 1);
    EXPECT_TRUE(serves_on(1));
  }
}

TEST_F(LostLinks, a_paused_node_starts_the_address_again_beside_what_still_runs) {
  add("other");
  play();
  node(1).paused = true;
  runner_sees_loss();
  play_out();
  EXPECT_EQ(states(), (std::vector{S::Online, S::Online, S::Online}));
  EXPECT_EQ(group_.place, Place(1));
}

TEST_F(LostLinks, a_group_that_has_stopped_on_a_paused_node_leaves_if_it_can) {
  node(1).paused = node(2).paused = node(3).paused = true;
  runner_sees_loss();
  play_out();
  EXPECT_TRUE(serves_on(1));
  node(3).paused = false;
  runner_sees_loss();
  play_out();
  EXPECT_TRUE(serves_on(3));
}

TEST_F(LostLinks, a_start_that_finds_no_network_despite_a_link_is_counted) {
  fails_[{"address", 1}] = Error::NetworkNotFound;
  runner_sees_loss();
  play_out();
  EXPECT_TRUE(serves_on(2));
  EXPECT_EQ(group_.failovers.count, 1U);
}

TEST_F(LostLinks, the_restart_action_is_obeyed) {
  address().action = RestartAction::Restart;
  runner_sees_loss();
  cluster_sees_loss_on({1});
  EXPECT_EQ(group_.place.owner(), 1U);
  address().action = RestartAction::None;
  cluster_sees_loss_on({});
  EXPECT_EQ(address().state, S::Failed);
}

TEST_F(LostLinks, no_move_and_no_failover_goes_to_a_node_without_a_link) {
  cluster_sees_loss_on({2});
  EXPECT_EQ(move(group_, world_, {.node = 2}), Error::NodeCannotHost);
  node(1).up = false;
  play();
  EXPECT_TRUE(serves_on(3));
  EXPECT_FALSE(fail_over(group_, world_));
}

TEST_F(LostLinks, a_group_fails_back_when_the_link_returns) {
  group_.preferred = {1};
  group_.goes_back = true;
  runner_sees_loss();
  cluster_sees_loss_on({1});
  EXPECT_TRUE(serves_on(2));
  cluster_sees_loss_on({});
  EXPECT_TRUE(serves_on(1));
}

}  // namespace
}  // namespace clus::failover::test
