#include "node/daemon/admission.hpp"

#include <gtest/gtest.h>

#include "base/cause.hpp"
#include "store/open.hpp"

namespace clus::node {
namespace {

using store::Delete;
using store::Put;

class FullSite : public testing::Test {
 protected:
  FullSite() { EXPECT_TRUE(store_->txn({.then = {Put{kValue, std::string(500, 'v')}, Put{kGroup, "g"}}})); }

  Error judged(std::vector<store::Op> ops) {
    ops.emplace_back(Put{"c/1/seq", "signed"});
    return admission_.judge({.then = std::move(ops)}, state_, capacity_).error();
  }

  static constexpr char kValue[] = "c/1/val/KEY", kGroup[] = "c/1/reg/GROUP";
  const std::vector<store::Op> failover_ = {Put{"c/1/run/group/g", "moved"}, Put{"c/1/due/1/g", ""},
                                            Put{kGroup, "g, with a new value"}};
  Capacity capacity_{.bytes = 40'000, .set_by = "the size of /run on n2"};
  store::Size state_{capacity_.bytes, 2};
  const std::unique_ptr<store::Store> store_ = store::open_memory().store;
  Admission admission_{*store_};
};

TEST_F(FullSite, takes_no_more_data_and_says_what_sets_the_limit) {
  EXPECT_EQ(judged({Put{"c/1/val/NEW", "v"}}), Error::DiskFull);
  EXPECT_NE(cause::kept_for(Error::DiskFull).find("/run on n2"), std::string_view::npos);
  EXPECT_EQ(judged({Put{kValue, std::string(501, 'v')}}), Error::DiskFull);
  EXPECT_EQ(judged({Put{"c/1/reg/NEW", "g"}, Put{"c/1/run/group/new", "offline"}}), Error::DiskFull);
  EXPECT_EQ(admission_.judge({.otherwise = {Put{"c/1/val/NEW", "v"}}}, state_, capacity_).error(), Error::DiskFull);
  --state_.bytes;
  EXPECT_EQ(judged({Put{"c/1/val/NEW", "v"}}), Error::None);
}

TEST_F(FullSite, takes_deletions_failovers_and_values_that_do_not_grow) {
  EXPECT_EQ(judged({Delete{kValue, ""}}), Error::None);
  EXPECT_EQ(judged({Delete{"c/1/val/", "c/1/val0"}, Put{"c/1/seq/batch", std::string(900, 'b')}}), Error::None);
  EXPECT_EQ(judged({Put{kValue, std::string(500, 'w')}}), Error::None);
  EXPECT_EQ(judged(failover_), Error::None);
}

TEST_F(FullSite, takes_the_index_rows_of_a_change_that_it_takes) {
  const Put entry{"c/1/index/condition/not online", ""};
  EXPECT_EQ(judged({Put{"c/1/run/group/g", "stopped"}, entry}), Error::None);
  EXPECT_EQ(judged({Put{kValue, std::string(501, 'v')}, entry}), Error::DiskFull);
}

TEST_F(FullSite, keeps_the_last_of_its_reserve_for_small_changes_and_then_takes_only_what_frees_room) {
  const std::vector<store::Op> large_failover = {Put{"c/1/run/group/g", std::string(5'000, 'g')}};
  EXPECT_EQ(judged(large_failover), Error::None);
  state_.bytes += capacity_.bytes / 4;
  EXPECT_EQ(judged(large_failover), Error::DiskFull);
  EXPECT_EQ(judged({Put{"attempts/1", "destroy"}}), Error::None);
  state_.bytes += capacity_.bytes / 8;
  EXPECT_EQ(judged({Put{"attempts/1", "destroy"}}), Error::DiskFull);
  EXPECT_EQ(judged({Delete{kValue, ""}}), Error::None);
}

TEST_F(FullSite, has_a_reserve_again_when_it_was_enlarged_and_filled_through_others) {
  EXPECT_EQ(judged(failover_), Error::None);
  state_.bytes = capacity_.bytes *= 8;
  EXPECT_EQ(judged(failover_), Error::None);
}

TEST_F(FullSite, takes_no_batch_that_leaves_nothing_but_its_commands) {
  EXPECT_EQ(judged({Put{"c/1/seq/batch", std::string(5'000, 'b')}}), Error::DiskFull);
}

TEST_F(FullSite, lets_a_record_that_is_larger_than_a_change_shrink_or_run) {
  ASSERT_TRUE(store_->txn({.then = {Put{kGroup, std::string(20'000, 'g')}}}));
  EXPECT_EQ(judged({Put{kGroup, std::string(19'990, 'g')}}), Error::None);
  EXPECT_EQ(judged({Put{kGroup, std::string(20'010, 'g')}, Put{"c/1/run/group/g", "online"}}), Error::None);
  EXPECT_EQ(judged({Put{kGroup, std::string(20'000, 'h')}}), Error::NoSystemResources);
}

TEST_F(FullSite, is_one_whose_machine_lacks_the_room_whatever_its_size) {
  state_ = {};
  capacity_.lack = "No room.";
  EXPECT_EQ(judged({Put{"c/1/val/NEW", "v"}}), Error::DiskFull);
  EXPECT_EQ(cause::kept_for(Error::DiskFull), "No room.");
  EXPECT_EQ(judged(failover_), Error::None);
}

TEST_F(FullSite, goes_on_running_if_it_was_far_beyond_the_limit_from_the_beginning) {
  state_.bytes = 10 * capacity_.bytes;
  EXPECT_EQ(judged(failover_), Error::None);
}

TEST_F(FullSite, refuses_a_change_of_more_than_a_quarter_even_when_it_is_empty) {
  state_ = {};
  EXPECT_EQ(judged({Put{kValue, std::string(5'000, 'v')}}), Error::None);
  EXPECT_EQ(judged({Put{kValue, std::string(6'000, 'v')}}), Error::NoSystemResources);
  EXPECT_NE(cause::kept_for(Error::NoSystemResources).find("takes 9 KiB at once"), std::string_view::npos);
}

TEST(Admission, refuses_ranges_that_go_through_the_same_rows_again_and_again) {
  constexpr std::int64_t kRows = 1'000;
  const auto store = store::open_memory().store;
  store::Txn fill, again;
  for (int row = 0; row < kRows; ++row) fill.then.emplace_back(Put{"k" + std::to_string(row), ""});
  ASSERT_TRUE(store->txn(fill));
  Admission admission(*store);
  again.then.assign(Capacity::kMostKeys / kRows, Delete{"k", "l"});
  EXPECT_TRUE(admission.judge(again, {1, kRows}, {}));
  again.guards.push_back({.key = "k", .end = "l"});
  EXPECT_EQ(admission.judge(again, {1, kRows}, {}).error(), Error::NoSystemResources);
}

}  // namespace
}  // namespace clus::node
