#include "failover/rounds.hpp"

#include "stage.hpp"

namespace clus::failover::test {
namespace {

class KeepingOn : public Stage {
 protected:
  KeepingOn() {
    group_.keeps_trying = true;
    group_.failovers_allowed = kKeepsTrying;
    add("a").restarts = 0;
    for (const NodeNumber each : {1U, 2U, 3U}) fails_[{"a", each}] = Error::GenFailure;
  }

  Millis pause_ms() const { return group_.due_ms - world_.now_ms; }

  void crash_after(Millis ms) {
    play_after(ms);
    (void)failover::fail(group_, 0, Error::GenFailure, world_);
    play();
  }
};

TEST_F(KeepingOn, tries_each_node_once_between_pauses_that_double_up_to_half_a_minute) {
  play();
  for (const Millis seconds : {1, 2, 4, 8, 16, 30, 30, 30}) {
    std::multiset<NodeNumber> tried;
    for (const Happening& each : group_.journal)
      if (const auto* failed = std::get_if<Failed>(&each)) tried.insert(failed->failure.node);
    EXPECT_EQ(tried, (std::multiset<NodeNumber>{1, 2, 3}));
    EXPECT_EQ(pause_ms(), 1'000 * seconds);
    group_.journal.clear();
    play_after(pause_ms());
  }
}

TEST_F(KeepingOn, finds_any_repaired_node_after_one_pause) {
  for (const NodeNumber repaired : {1U, 2U, 3U, 3U}) {
    play_out(20);
    fails_.erase({"a", repaired});
    EXPECT_EQ(play_out(), 1);
    EXPECT_EQ(group_.place.owner(), repaired);
    fails_[{"a", repaired}] = Error::GenFailure;
    crash_after(1);
    EXPECT_EQ(pause_ms(), kLongestPause_ms);
  }
}

TEST_F(KeepingOn, restarts_on_its_only_node_and_forgets_its_pauses_after_a_steady_run) {
  node(2).up = node(3).up = false;
  play_out(20);
  fails_.clear();
  EXPECT_EQ(play_out(), 1);
  EXPECT_EQ(states(), std::vector{S::Online});
  crash_after(10'000);
  EXPECT_EQ(pause_ms(), 1'000);
}

TEST_F(KeepingOn, is_not_moved_by_a_resource_that_may_only_restart) {
  group_.resources[0].action = RestartAction::Restart;
  play_out(3);
  EXPECT_EQ(group_.place.owner(), 1U);
  EXPECT_EQ(pause_ms(), kHour_ms);
}

}  // namespace
}  // namespace clus::failover::test
