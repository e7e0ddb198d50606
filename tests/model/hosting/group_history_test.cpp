#include "model/hosting/group_history.hpp"

#include "failover/rounds.hpp"
#include "model/ground/look.hpp"
#include "real_cluster.hpp"

namespace clus::model::test {
namespace {

class GroupHistory : public RealCluster {
 protected:
  GroupHistory() {
    edit(keys::reg_group(cluster_, group_),
         [](Record& key) { key.set_number("FailoverThreshold", failover::kKeepsTrying); });
    start_app();
  }

  // Fails so many starts, wherever they are. Each has another cause.
  void fail_starts(int count, Millis pause_ms) {
    for (int number = 0; number < count; ++number) {
      const Shift& owner = assignment(n1_, app_).order != 0 ? n1_ : assignment(n2_, app_).order != 0 ? n2_ : n3_;
      ASSERT_EQ(assignment(owner, app_).task, Task::Start);
      say(owner, assignment(owner, app_), Error::GenFailure, "Cause " + std::to_string(number) + '.');
      say(owner, assignment(owner, app_));
      pass(pause_ms);
    }
  }

  std::vector<HistoryEntry> history() {
    return *look<std::vector<HistoryEntry>>(context_, cluster_,
                                            [&](Transaction& tx) { return history_of(tx, cluster_, group_); });
  }
};

TEST_F(GroupHistory, keeps_the_first_cause_of_a_loop_and_counts_all_failures) {
  fail_starts(120, failover::kLongestPause_ms);
  const std::vector<HistoryEntry> entries = history();
  EXPECT_TRUE(entries.front().text.ends_with("Cause 0.")) << entries.front().text;
  EXPECT_TRUE(std::ranges::is_sorted(entries, {}, &HistoryEntry::at_ms));
  std::uint32_t failures = 0;
  for (const HistoryEntry& each : entries) failures += each.kind == "failure" ? each.count : 0;
  EXPECT_EQ(failures, 120U);
}

TEST_F(GroupHistory, is_bounded_and_goes_with_its_group) {
  edit(keys::reg_resource(cluster_, app_), [](Record& key) { key.set_number("PendingTimeout", 4'000'000); });
  fail_starts(50, 1'000'000);
  EXPECT_EQ(history().size(), kHistoryLength);
  EXPECT_TRUE(history()[kHistoryLength - 2].text.ends_with("Cause 49."));
  ASSERT_TRUE(destroy_group(context_, cluster_, group_));
  for (const auto& [key, value] : everything()) EXPECT_FALSE(key.starts_with(keys::histories(cluster_))) << key;
}

}  // namespace
}  // namespace clus::model::test
