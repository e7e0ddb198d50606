#include "model/hosting/settle.hpp"

#include <utility>

#include "hosted.hpp"

namespace clus::model::test {
namespace {

// A start takes 100 ms. After one that fails, the next begins 500 ms later.
class SlowCaller : public Hosted {
 protected:
  void allow_endless_restarts(const std::string& resource) {
    change([&](Transaction& tx) {
      const std::string key = keys::reg_resource(cluster_, resource);
      Record record = *tx.read(key);
      record.set_number("RestartThreshold", 0xFFFFFFFF);
      tx.write(key, record);
    });
  }
  void add_group(int number) {
    group_ = *create_group(context_, cluster_, "G" + std::to_string(number), 9'999, 1);
    app_ = add("R" + std::to_string(number));
  }
  void start() { EXPECT_EQ(online_group(program(), cluster_, group_, {}).error(), Error::IoPending); }

  // Returns the number of transactions. The first takes `first_ms`, and each other one `later_ms`.
  unsigned settle_slowly(Millis first_ms, Millis later_ms, const OtherChanges& others = {}) {
    unsigned commits = 0;
    store_.before_commit = [&] { clock_.now_ms += ++commits == 1 ? first_ms : later_ms; };
    EXPECT_TRUE(settle_groups(program(), cluster_, others));
    store_.before_commit = {};
    return commits;
  }
};

TEST_F(SlowCaller, gives_each_of_many_late_groups_its_own_moment) {
  for (int i = 0; i < 30; ++i, ++clock_.now_ms) {
    add_group(i);
    start();
  }
  clock_.now_ms += 70;
  EXPECT_EQ(settle_slowly(700, 700), 30U);
}

TEST_F(SlowCaller, is_not_held_by_more_restarting_groups_than_one_transaction_takes) {
  std::vector<faults::Fault> all;
  for (int i = 0; i < 130; ++i) {
    add_group(i);
    allow_endless_restarts(app_);
    all.push_back({.id = app_, .step = faults::Step::Start, .status = Error::GenFailure});
    set_faults(all);
    start();
  }
  clock_.now_ms += 100;
  EXPECT_LT(settle_slowly(700, 700), 30U);
}

class EndlessRestarts : public SlowCaller {
 protected:
  EndlessRestarts() {
    allow_endless_restarts(app_);
    set_faults({{.id = app_, .step = faults::Step::Start, .status = Error::GenFailure}});
    start();
    clock_.now_ms += 100;
  }
};

TEST_F(EndlessRestarts, do_not_overtake_the_timers_of_nodes) {
  Millis nodes_until_ms = 0;
  settle_slowly(700, 700, [&](Transaction&, Millis until_ms) {
    const bool fires = std::exchange(nodes_until_ms, until_ms) < until_ms;
    if (fires) clock_.now_ms += 700;
    return fires;
  });
  change([&](Transaction& tx) { EXPECT_EQ(Agenda(tx, cluster_).next(nodes_until_ms + 500).work, Agenda::Work::Due); });
}

TEST_F(EndlessRestarts, do_not_hold_a_caller_that_is_slower_than_they_are) {
  EXPECT_LT(settle_slowly(700, 700), 30U);
  EXPECT_LT(settle_slowly(700, 700), 30U);
}

TEST_F(EndlessRestarts, do_not_hold_a_caller_that_is_slower_only_on_average) {
  EXPECT_LT(settle_slowly(500, 450), 50U);
}

TEST_F(EndlessRestarts, all_happen_when_the_clock_jumps_during_the_call) { EXPECT_EQ(settle_slowly(60'000, 1), 201U); }

}  // namespace
}  // namespace clus::model::test
