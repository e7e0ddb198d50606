// A long advance of the clock takes many timers in one commit, and ends where short ones end.
#include "model/cluster/test_clock.hpp"

#include "../hosting/hosted.hpp"
#include "model/hosting/group_history.hpp"

namespace clus::model::test {
namespace {

constexpr Millis kTestDay_ms = 24 * failover::kHour_ms;

// App keeps failing on every node.
class EndlessFailures : public Hosted {
 public:
  EndlessFailures() {
    set_faults({{.name = "App", .step = faults::Step::Start, .status = Error::GenFailure}});
    (void)online_group(by_, cluster_, group_, {});
  }
  void TestBody() override {}

  // Returns the number of commits.
  unsigned advance(Millis by_ms) {
    const unsigned before = store_.commits;
    EXPECT_TRUE(advance_clock(by_, by_ms, [this](const std::string& id) { return settle(by_, id, 700); }));
    return store_.commits - before;
  }

  // Has node N3 come up after `delay_ms`.
  void reboot_for(Millis delay_ms) {
    EXPECT_TRUE(take_nodes_down(by_, cluster_, {3}));
    change([&](Transaction& tx) {
      Record row = *tx.read(keys::run_node(cluster_, 3));
      row.set_number(value::kState, static_cast<std::uint32_t>(NodeState::Joining));
      row.set_big(value::kDue, static_cast<std::uint64_t>(test_clock_.now() + delay_ms));
      tx.write(keys::run_node(cluster_, 3), row);
    });
  }

  std::uint32_t failures() {
    HistoryCounts counts;
    change([&](Transaction& tx) { counts = history_counts_of(tx, cluster_, group_); });
    return counts.failures;
  }

  // Returns the stored rows, without the signature and the clock's own row.
  Everything rows() {
    Everything all = everything();
    all.erase(keys::seq(cluster_));
    all.erase(std::string(keys::kClock));
    return all;
  }

 private:
  TestClock test_clock_{clock_, store_};
  Context by_{store_, random_, test_clock_, &configured_};
};

TEST(LongAdvance, commits_less_often_than_a_resource_fails) {
  EndlessFailures play;
  const unsigned commits = play.advance(120 * kTestDay_ms);
  EXPECT_GT(play.failures(), 4U * kSingleClockSteps);
  EXPECT_LT(commits, 2U * kSingleClockSteps + play.failures() / 10);
}

TEST(LongAdvance, ends_with_the_rows_of_many_short_ones) {
  EndlessFailures at_once, by_days;
  at_once.reboot_for(25 * kTestDay_ms + 7);
  by_days.reboot_for(25 * kTestDay_ms + 7);
  const unsigned few = at_once.advance(30 * kTestDay_ms);
  unsigned many = 0;
  for (int day = 0; day < 30; ++day) many += by_days.advance(kTestDay_ms);
  EXPECT_LT(few, many / 2);
  EXPECT_TRUE(at_once.rows() == by_days.rows());
}

}  // namespace
}  // namespace clus::model::test
