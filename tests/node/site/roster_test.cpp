#include "node/site/roster.hpp"

#include <gtest/gtest.h>

#include "node/refusal.hpp"
#include "store/open.hpp"

namespace clus::node {
namespace {

Machine machine(int number) {
  const std::string name = "n" + std::to_string(number);
  return {.name = name, .id = "id of " + name, .host = name};
}

Roster site_of(int machines, std::size_t voters = 3) {
  Roster roster{.wanted_voters = voters};
  for (int i = 1; i <= machines; ++i) roster.admit(machine(i));
  return roster;
}

TEST(Rosters, remember_the_machines_of_replaced_sites_until_they_join) {
  Roster second = site_of(1), third = site_of(1);
  second.succeed(site_of(3));
  second.admit(machine(2));
  ASSERT_EQ(second.former.size(), 1u);
  EXPECT_EQ(second.former[0].name, "n3");
  EXPECT_EQ(nlohmann::json(second).get<Roster>(), second);
  third.succeed(second);
  EXPECT_EQ(third.former.size(), 2u);
  EXPECT_FALSE(nlohmann::json(site_of(3)).contains("former"));
}

TEST(Rosters, give_votes_to_the_first_machines) {
  EXPECT_EQ(site_of(4).voters(), site_of(3).machines);
  EXPECT_EQ(site_of(6, 5).voters().size(), 5u);
}

TEST(Rosters, give_a_free_vote_to_the_next_that_joins_and_to_nobody_else) {
  Roster roster = site_of(4);
  roster.dismiss(machine(2));
  roster.admit(machine(5));
  EXPECT_FALSE(roster.find("n4")->votes);
  EXPECT_TRUE(roster.find("N5")->votes);
}

TEST(Rosters, give_a_vote_to_a_machine_that_asks_only_when_one_is_free) {
  Roster roster = site_of(5);
  EXPECT_THROW(roster.give_vote(machine(4)), Refusal);
  roster.dismiss(machine(2));
  const Roster before = roster;
  EXPECT_THROW(roster.give_vote(machine(2)), Refusal);
  for (int i = 0; i < 2; ++i) roster.give_vote(machine(4));
  EXPECT_TRUE(roster.find("n4")->votes);
  EXPECT_THROW(roster.give_vote(machine(5)), Refusal);
  roster.take_vote(machine(4));
  EXPECT_EQ(roster, before);
}

TEST(Rosters, refuse_a_second_machine_of_a_name_or_address) {
  Roster roster = site_of(2);
  EXPECT_THROW(roster.admit({.name = "N1", .id = "other", .host = "x"}), Refusal);
  EXPECT_THROW(roster.admit({.name = "x", .id = "other", .host = "n1"}), Refusal);
  roster.admit(machine(1));
  roster.dismiss({.name = "n1", .id = "an earlier one"});
  EXPECT_EQ(roster, site_of(2));
}

TEST(Rosters, keep_their_last_voter) {
  EXPECT_THROW(site_of(1).dismiss(machine(1)), Refusal);
  EXPECT_THROW(site_of(2, 1).dismiss(machine(1)), Refusal);
}

TEST(Rosters, give_the_last_vote_to_one_of_two_that_join_at_once) {
  const auto store = store::open_memory().store;
  change_roster(*store, [](Roster& roster) { roster = site_of(2); });
  change_roster(*store, [&](Roster& roster) {
    change_roster(*store, [](Roster& other) { other.admit(machine(3)); });
    roster.admit(machine(4));
  });
  EXPECT_EQ(*read_roster(*store), site_of(4));
}

}  // namespace
}  // namespace clus::node
