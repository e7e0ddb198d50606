#include "model/hosting/settle.hpp"

#include "hosted.hpp"

namespace clus::model::test {
namespace {

// Each start fails after 100 ms, and the next one begins 500 ms later.
class EndlessRestarts : public Hosted {
 protected:
  EndlessRestarts() {
    change([&](Transaction& tx) {
      const std::string key = keys::reg_resource(cluster_, app_);
      Record record = *tx.read(key);
      record.set_number("RestartThreshold", 0xFFFFFFFF);
      tx.write(key, record);
    });
    set_faults({{.id = app_, .step = faults::Step::Start, .status = Error::GenFailure}});
    EXPECT_EQ(online_group(program(), cluster_, group_, {}).error(), Error::IoPending);
    clock_.now_ms += 100;
  }

  // Returns the number of transactions. The first takes `first_ms`, and each other one `later_ms`.
  unsigned settle_slowly(Millis first_ms, Millis later_ms) {
    unsigned commits = 0;
    store_.before_commit = [&] { clock_.now_ms += ++commits == 1 ? first_ms : later_ms; };
    EXPECT_TRUE(settle_groups(program(), cluster_));
    store_.before_commit = {};
    return commits;
  }
};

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
