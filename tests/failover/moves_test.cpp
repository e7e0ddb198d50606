// Why and how a group goes to another node by itself.
#include "failover/moves.hpp"

#include "stage.hpp"

namespace clus::failover::test {
namespace {

using States = std::vector<S>;

class Moves : public Stage {};

// ---- moving --------------------------------------------------------------------------------------------------------------

TEST_F(Moves, begin_when_all_is_offline) {
  add("address", {}, S::Online);
  add("name", {{0}}, S::Online);
  offline_ms_ = 10;
  group_.place.move(2, MoveReason::Command);
  play();
  EXPECT_EQ(states(), (States{S::Online, S::OfflinePending}));
  play_after(10);
  EXPECT_EQ(group_.place.owner(), 1u);
  play_after(10);
  EXPECT_EQ(group_.place.owner(), 2u);
  EXPECT_EQ(group_.place.target(), 0u);
  EXPECT_EQ(states(), (States{S::Online, S::Online}));
}

TEST_F(Moves, happen_at_once_when_nothing_runs) {
  add("a").wanted = false;
  group_.place.move(3, MoveReason::Command);
  play();
  EXPECT_EQ(group_.place.owner(), 3u);
  EXPECT_EQ(states(), States{S::Offline});
}

TEST_F(Moves, end_elsewhere_when_the_destination_has_gone) {
  add("a", {}, S::Online);
  offline_ms_ = 10;
  group_.place.move(2, MoveReason::Command);
  play();
  node(2).up = false;
  play_after(10);
  EXPECT_EQ(group_.place.owner(), 3u);
}

TEST_F(Moves, are_given_up_when_no_node_takes_the_group) {
  add("a", {}, S::Online);
  node(2).paused = node(3).paused = true;
  group_.place.move(kAnyNode, MoveReason::Command);
  play();
  EXPECT_EQ(group_.place.owner(), 1u);
  EXPECT_EQ(group_.place.target(), 0u);
  EXPECT_EQ(states(), States{S::Online});
}

TEST_F(Moves, go_to_the_best_node_when_none_is_named) {
  add("a", {}, S::Online);
  group_.preferred = {1, 3};
  group_.place.move(kAnyNode, MoveReason::Command);
  play();
  EXPECT_EQ(group_.place.owner(), 3u);
}

TEST_F(Moves, may_end_where_they_began_when_something_fails) {
  add("a", {}, S::Online);
  group_.resources[0].restarts = 0;
  fails_[{"a", 2}] = Error::GenFailure;
  group_.place.send(2, true);
  play();
  EXPECT_EQ(group_.place.owner(), 1u);
  EXPECT_EQ(states(), States{S::Online});
  EXPECT_EQ(group_.failovers.count, 0u);
}

TEST_F(Moves, that_are_queued_wait_for_what_is_pending) {
  add("a");
  online_ms_ = offline_ms_ = 10;
  play();
  ASSERT_EQ(move(group_, world_, {.node = 2, .queues = true}), Error::None);
  play_after(9);
  EXPECT_TRUE(group_.place.is_queued());
  EXPECT_EQ(states(), States{S::OnlinePending});
  play_after(1);
  EXPECT_FALSE(group_.place.is_queued());
  EXPECT_EQ(group_state(group_), GroupState::Pending) << "nobody may think that the move is over";
  play_out();
  EXPECT_EQ(group_.place.owner(), 2u);
  EXPECT_EQ(states(), States{S::Online});
}

TEST_F(Moves, of_a_forced_drain_end_on_the_target_when_no_node_suits) {
  add("a", {}, S::Online).possible = {1};
  node(1).paused = true;
  group_.place.drain(3, true);
  play();
  EXPECT_EQ(group_.place.owner(), 3u);
  EXPECT_EQ(states(), States{S::Offline});
  node(1).paused = false;
  play();
  EXPECT_EQ(group_.place.owner(), 1u) << "where it can start";
  EXPECT_EQ(states(), States{S::Online});
}

TEST_F(Moves, take_a_group_to_where_it_can_start) {
  add("a").possible = {3};
  play();
  EXPECT_EQ(group_.place.owner(), 3u);
  EXPECT_EQ(states(), States{S::Online});
}

TEST_F(Moves, take_a_group_that_starts_from_a_paused_node) {
  add("a");
  node(1).paused = true;
  play();
  EXPECT_EQ(group_.place.owner(), 2u);
  EXPECT_EQ(states(), States{S::Online});
}

TEST_F(Moves, are_not_made_for_a_group_that_is_not_to_start) {
  add("a").wanted = false;
  node(1).paused = true;
  play();
  EXPECT_EQ(group_.place.owner(), 1u);
}

TEST_F(Moves, bring_back_what_they_had_stopped_when_no_node_is_left) {
  add("a", {}, S::Online);
  add("b", {{0}}, S::Online);
  offline_ms_ = 10;
  group_.place.move(2, MoveReason::Command);
  node(1).paused = true;
  play();
  EXPECT_EQ(states(), (States{S::Online, S::OfflinePending}));
  node(2).paused = node(3).paused = true;
  play_after(10);
  EXPECT_EQ(group_.place.owner(), 1u);
  EXPECT_EQ(states(), (States{S::Online, S::Online}));
  add("c");
  play();
  EXPECT_EQ(states(), (States{S::Online, S::Online, S::Offline})) << "and nothing else starts there";
}

// ---- rules about other groups ----------------------------------------------------------------------------------------------

class Barred : public Moves {
 protected:
  Barred() {
    add("a");
    world_.rank = [this](const Group&, std::vector<NodeNumber> nodes) {
      std::erase_if(nodes, [this](NodeNumber node) { return contains(barred_, node); });
      return nodes;
    };
  }
  std::vector<NodeNumber> barred_ = {1};
};

TEST_F(Barred, from_its_node_starts_on_another) {
  play();
  EXPECT_EQ(group_.place.owner(), 2u);
  EXPECT_EQ(states(), States{S::Online});
}

TEST_F(Barred, from_every_node_waits_until_the_others_have_gone) {
  barred_ = {1, 2, 3};
  play();
  EXPECT_EQ(states(), States{S::Offline});
  barred_ = {};
  play();
  EXPECT_EQ(group_.place.owner(), 1u);
  EXPECT_EQ(states(), States{S::Online});
}

TEST_F(Barred, from_all_that_are_left_waits_when_its_node_goes_down) {
  barred_ = {2, 3};
  play();
  ASSERT_EQ(states(), States{S::Online});
  node(1).up = false;
  play();
  EXPECT_EQ(states(), States{S::Offline});
}

TEST_F(Barred, runs_where_it_was_sent_against_the_rules) {
  group_.place.exempt();
  play();
  EXPECT_EQ(group_.place.owner(), 1u);
  EXPECT_EQ(states(), States{S::Online});
}

// ---- losing the owner ------------------------------------------------------------------------------------------------------

class GroupOfALostNode : public Stage {};

TEST_F(GroupOfALostNode, runs_elsewhere_when_its_node_goes_down) {
  add("address", {}, S::Online);
  add("name", {{0}}, S::OnlinePending);
  online_ms_ = 10;
  node(1).up = false;
  play();
  EXPECT_EQ(group_.place.owner(), 2u);
  EXPECT_TRUE(group_.place.memory().away);
  EXPECT_EQ(states(), (States{S::OnlinePending, S::Offline}));
  play_out();
  EXPECT_EQ(states(), (States{S::Online, S::Online}));
}

TEST_F(GroupOfALostNode, starts_anew_where_it_was_when_its_node_is_back_already) {
  add("a", {}, S::Online);
  online_ms_ = 10;
  group_.place.lose();
  play();
  EXPECT_EQ(group_.place.owner(), 1u);
  EXPECT_EQ(states(), States{S::OnlinePending});
  EXPECT_EQ(group_.place.state(), Place::State::Settled);
}

TEST_F(GroupOfALostNode, waits_for_a_node_when_there_is_none) {
  add("a", {}, S::Online);
  for (Node& each : world_.nodes) each.up = false;
  play();
  EXPECT_EQ(states(), States{S::Offline});
  node(3).up = true;
  play();
  EXPECT_EQ(group_.place.owner(), 3u);
  EXPECT_EQ(states(), States{S::Online});
}

TEST_F(GroupOfALostNode, rests_on_a_paused_node_when_there_is_no_other) {
  add("a", {}, S::Online);
  node(1).up = node(3).up = false;
  node(2).paused = true;
  play();
  EXPECT_EQ(group_.place.owner(), 2u);
  EXPECT_EQ(states(), States{S::Offline});
  node(2).paused = false;
  play();
  EXPECT_EQ(states(), States{S::Online});
}

TEST_F(GroupOfALostNode, waits_on_a_node_that_is_up_for_one_that_can_run_it) {
  add("a", {}, S::Online).possible = {3};
  node(3).up = false;
  world_.nodes.erase(world_.nodes.begin());
  play();
  EXPECT_EQ(group_.place.owner(), 2u);
  EXPECT_EQ(states(), States{S::Offline});
  world_.nodes.back().up = true;
  play();
  EXPECT_EQ(group_.place.owner(), 3u);
  EXPECT_EQ(states(), States{S::Online});
}

TEST_F(GroupOfALostNode, begins_anew_as_it_persists_when_its_node_goes_down) {
  add("started").persistent_state = kStopped;
  add("stopped").wanted = false;
  play();
  ASSERT_EQ(states(), (States{S::Online, S::Offline}));
  node(1).up = false;
  play();
  EXPECT_EQ(states(), (States{S::Offline, S::Online}));
}

TEST_F(GroupOfALostNode, stays_offline_without_priority) {
  add("a", {}, S::Online);
  group_.priority = 0;
  node(1).up = false;
  play();
  EXPECT_EQ(group_.place.owner(), 2u);
  EXPECT_EQ(states(), States{S::Offline});
  group_.place.release();
  play();
  EXPECT_EQ(states(), States{S::Online});
}

TEST_F(GroupOfALostNode, goes_on_to_where_it_was_moving_when_its_node_goes_down) {
  add("a", {}, S::Online);
  offline_ms_ = 10;
  group_.preferred = {2};
  group_.place.move(3, MoveReason::Command);
  play();
  node(1).up = false;
  play();
  EXPECT_EQ(group_.place.owner(), 3u);
}

}  // namespace
}  // namespace clus::failover::test
