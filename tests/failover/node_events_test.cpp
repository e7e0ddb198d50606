#include "failover/node_events.hpp"

#include <gtest/gtest.h>

namespace clus::failover {
namespace {

TEST(ALostNode, loses_its_own_groups) {
  Place here(1), elsewhere(2);
  EXPECT_TRUE(nodes_lost(here, {1}));
  EXPECT_EQ(here.state(), Place::State::Lost);
  EXPECT_FALSE(nodes_lost(elsewhere, {1}));
  EXPECT_EQ(elsewhere, Place(2));
}

TEST(ANodeThatHasCome, is_of_interest_to_groups_that_wait_or_are_away) {
  Place place(2), away(1);
  EXPECT_FALSE(nodes_came(place, {1}, true, false));
  EXPECT_TRUE(nodes_came(place, {1}, true, true));
  EXPECT_TRUE(nodes_came(place, {1}, false, false));
  away.fail_over(2, true);
  away.arrive();
  EXPECT_TRUE(nodes_came(away, {1}, true, false));
  EXPECT_FALSE(away.has_failed_on(1)) << "it may go there again";
}

TEST(ADrain, is_of_the_groups_of_its_node) {
  Place here(1), elsewhere(2);
  EXPECT_TRUE(node_drained(here, 1, 3));
  EXPECT_EQ(here.target(), 3u);
  EXPECT_FALSE(node_drained(elsewhere, 1, 3));
}

TEST(AResumedNode, gets_back_what_was_drained_from_it) {
  Place drained(1), other(2);
  drained.drain(2);
  drained.arrive();
  EXPECT_TRUE(node_resumed(drained, 1, DrainedGroups::ComeBack, false));
  EXPECT_EQ(drained.due_back_on(), 1u);
  EXPECT_FALSE(node_resumed(other, 1, DrainedGroups::ComeBack, true));
}

TEST(AResumedNode, lets_go_on_what_waits_there) {
  Place place(1);
  EXPECT_FALSE(node_resumed(place, 1, DrainedGroups::Stay, false));
  EXPECT_TRUE(node_resumed(place, 1, DrainedGroups::Stay, true));
}

TEST(AResumedNode, keeps_no_group_that_was_sent_away_by_command) {
  Place place(1);
  place.send(2, false);
  node_resumed(place, 1, DrainedGroups::Stay, true);
  EXPECT_EQ(place.target(), 2u);
}

TEST(AResumedNode, forgets_a_drain_that_could_not_take_a_group_away) {
  Place place(1);
  place.drain(kAnyNode);
  place.give_up();
  EXPECT_TRUE(node_resumed(place, 1, DrainedGroups::Stay, false));
  EXPECT_EQ(place.memory().drained_from, 0u);
}

}  // namespace
}  // namespace clus::failover
