// The states of a place: each row is named by the sentence that it proves.
#include "failover/place.hpp"

#include <gtest/gtest.h>

#include <functional>
#include <string>

namespace clus::failover {
namespace {

// As "Moving 1>2 back:1 away failed:1,2 drained:1 exempt:2 activated:1 held", without what there is not.
std::string text(const Place& place) {
  constexpr const char* kStates[] = {"Settled", "Moving", "Arriving", "Staying", "Lost"};
  const auto node = [](const char* word, NodeNumber number) {
    if (number == 0) return std::string();
    return ' ' + std::string(word) + ':' + (number == kAnyNode ? "any" : std::to_string(number));
  };
  const Place::Memory& memory = place.memory();
  std::string told = std::string(kStates[static_cast<int>(place.state())]) + ' ' + std::to_string(place.owner());
  told += node("to", place.target()) + node("back", place.source()) + node("due", place.due_back_on()) +
          (memory.away ? " away" : "");
  for (const NodeNumber each : memory.failed_on) told += node("failed", each);
  told += node("drained", memory.drained_from) + node("exempt", memory.exempt_on);
  return told + node("activated", memory.activated_on) + (memory.held ? " held" : "");
}

struct Row {
  const char* name;
  std::function<void(Place&)> events;  // of a place on node 1
  const char* then;
};
void PrintTo(const Row& row, std::ostream* out) { *out << row.name; }

const Row kRows[] = {
    // moving
    {"a_move_ends_on_its_target",
     [](Place& p) { p.move(2, MoveReason::Command), p.activate(), p.arrive(), p.activate(); }, "Settled 2"},
    {"a_move_is_under_way_until_all_is_offline", [](Place& p) { p.move(2, MoveReason::Command); }, "Moving 1 to:2"},
    {"a_new_target_replaces_one_that_has_gone",
     [](Place& p) { p.move(2, MoveReason::Command), p.redirect(3), p.arrive(), p.activate(); }, "Settled 3"},
    {"a_move_that_is_given_up_leaves_it_staying", [](Place& p) { p.move(2, MoveReason::Command), p.give_up(); },
     "Staying 1"},
    {"it_stays_until_all_is_online_again", [](Place& p) { p.move(2, MoveReason::Command), p.give_up(), p.complete(); },
     "Settled 1"},
    {"sent_to_come_back_it_arrives_first", [](Place& p) { p.send(2, true), p.arrive(); }, "Arriving 2 back:1"},
    {"once_all_is_online_it_does_not_come_back", [](Place& p) { p.send(2, true), p.arrive(), p.complete(); },
     "Settled 2"},
    {"it_turns_back_when_something_fails_there", [](Place& p) { p.send(2, true), p.arrive(), p.turn_back(true); },
     "Moving 2 to:1"},
    {"it_goes_on_there_when_its_source_does_not_take_it",
     [](Place& p) { p.send(2, true), p.arrive(), p.turn_back(false); }, "Settled 2"},
    {"a_move_by_command_ends_all_reasons_to_go_home",
     [](Place& p) { p.fail_over(2, true), p.arrive(), p.send(3, false); }, "Moving 2 to:3 activated:3"},
    // failure
    {"a_failover_remembers_the_node_that_it_leaves", [](Place& p) { p.fail_over(2, true), p.arrive(), p.activate(); },
     "Settled 2 away failed:1"},
    {"a_second_failover_remembers_both",
     [](Place& p) { p.fail_over(2, true), p.arrive(), p.fail_over(3, false), p.arrive(), p.activate(); },
     "Settled 3 away failed:1 failed:2"},
    {"a_new_period_forgets_the_nodes_of_the_last_one",
     [](Place& p) { p.fail_over(2, true), p.arrive(), p.fail_over(3, true), p.arrive(), p.activate(); },
     "Settled 3 away failed:2"},
    {"a_node_that_has_come_anew_may_be_gone_to",
     [](Place& p) { p.fail_over(2, true), p.arrive(), p.activate(), p.nodes_came({1}); }, "Settled 2 away"},
    {"a_lost_group_wakes_on_another_node_and_is_away", [](Place& p) { p.lose(), p.wake_on(2), p.activate(); },
     "Settled 2 away"},
    {"a_lost_group_wakes_where_it_was_when_its_node_is_back", [](Place& p) { p.lose(), p.wake_on(1); }, "Settled 1"},
    {"a_lost_group_remembers_where_it_was_going", [](Place& p) { p.move(2, MoveReason::Command), p.lose(); },
     "Lost 1 to:2"},
    {"that_it_goes_on_to_its_target_is_no_failure",
     [](Place& p) { p.move(2, MoveReason::Command), p.lose(), p.wake_on(2), p.activate(); }, "Settled 2"},
    {"a_lost_group_that_is_sent_away_stays_lost", [](Place& p) { p.lose(), p.send(3, false); },
     "Lost 1 to:3 activated:3"},
    {"without_quorum_it_may_be_put_elsewhere", [](Place& p) { p.lose(), p.wait_on(3); }, "Lost 3"},
    // nodes
    {"a_drain_takes_it_away", [](Place& p) { p.drain(kAnyNode); }, "Moving 1 to:any drained:1"},
    {"a_drain_that_is_over_is_remembered", [](Place& p) { p.drain(2), p.arrive(), p.activate(); },
     "Settled 2 drained:1"},
    {"it_stays_when_its_node_is_resumed_before_it_has_left",
     [](Place& p) { p.drain(2), p.end_drain(DrainedGroups::ComeBack); }, "Settled 1"},
    {"it_comes_back_at_once",
     [](Place& p) { p.drain(2), p.arrive(), p.activate(), p.end_drain(DrainedGroups::ComeBack); },
     "Settled 2 due:1 drained:1"},
    {"it_comes_back_as_failback_lets_it",
     [](Place& p) { p.drain(2), p.arrive(), p.activate(), p.end_drain(DrainedGroups::AsTheyMay); }, "Settled 2 away"},
    {"it_forgets_the_node_that_was_drained",
     [](Place& p) { p.drain(2), p.arrive(), p.activate(), p.end_drain(DrainedGroups::Stay); }, "Settled 2"},
    {"home_is_where_nothing_better_can_come", [](Place& p) { p.lose(), p.wake_on(2), p.activate(), p.came_home(); },
     "Settled 2"},
    // starting
    {"what_is_exempt_there_is_so_until_it_leaves", [](Place& p) { p.send(2, false), p.exempt(), p.arrive(); },
     "Settled 2 exempt:2"},
    {"a_place_has_its_own_rules",
     [](Place& p) { p.exempt(), p.move(2, MoveReason::Command), p.activate(), p.arrive(), p.activate(); }, "Settled 2"},
    {"held_it_waits_to_be_told", [](Place& p) { p.hold(), p.move(2, MoveReason::Command), p.arrive(), p.activate(); },
     "Settled 2 held"},
    {"told_it_starts", [](Place& p) { p.hold(), p.release(); }, "Settled 1"},
};

class PlaceEvents : public testing::TestWithParam<Row> {};
TEST_P(PlaceEvents, lead_to) {
  Place place(1);
  GetParam().events(place);
  EXPECT_EQ(text(place), GetParam().then);
}
INSTANTIATE_TEST_SUITE_P(rows, PlaceEvents, testing::ValuesIn(kRows),
                         [](const auto& row) { return std::string(row.param.name); });

// The property DefaultOwner.
TEST(DefaultOwner, is_where_the_group_was_last_started_or_sent) {
  Place place(1);
  place.lose();
  place.wake_on(2);
  EXPECT_EQ(place.default_owner(), 1u) << "nothing of it has started there";
  place.activate();
  EXPECT_EQ(place.default_owner(), 2u);
  place.send(3, false);
  place.arrive();
  EXPECT_EQ(place.default_owner(), 3u) << "offline, but sent there";
  place.drain(1);
  place.arrive();
  EXPECT_EQ(place.default_owner(), 3u) << "nobody has sent it";
}

}  // namespace
}  // namespace clus::failover
