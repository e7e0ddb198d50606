#include "service/read_limit.hpp"

#include <gtest/gtest.h>

#include "base/cause.hpp"
#include "store/open.hpp"
#include "store/remote/wire.hpp"
#include "store/rules.hpp"

namespace clus::store::remote {
namespace {

class ReadLimit : public testing::Test {
 protected:
  void fill(std::size_t rows, std::size_t bytes) {
    for (std::size_t i = 0; i < rows; ++i)
      ASSERT_TRUE(store_.txn({.then = {Put{"k" + std::to_string(i), Bytes(bytes, 'v')}}}));
  }
  static Txn repeated(std::size_t times, const Range& read) { return {.then = std::vector<Op>(times, read)}; }

  const Opened opened_ = open_memory();
  Store& store_ = *opened_.store;
  const Range all_{Bytes(kNoEnd), Bytes(kNoEnd)};
};

TEST_F(ReadLimit, refuses_to_read_everything_again_and_again_and_names_itself) {
  fill(4, 1u << 20);
  EXPECT_EQ(read_within_limit(store_, repeated(kMaxOps, all_)).error(), Error::NoSystemResources);
  EXPECT_NE(cause::kept_for(Error::NoSystemResources).find("64 MiB"), std::string::npos);
}

TEST_F(ReadLimit, counts_only_what_is_repeated) {
  fill(1, 4u << 20);
  EXPECT_TRUE(read_within_limit(store_, repeated(16, {"k0"})));
  EXPECT_FALSE(read_within_limit(store_, repeated(18, {"k0"})));
  EXPECT_TRUE(read_within_limit(store_, repeated(1'000, {.key = "k0", .keys_only = true})));
}

TEST_F(ReadLimit, refuses_to_count_everything_again_and_again) {
  fill(100, 0);
  EXPECT_FALSE(read_within_limit(store_, repeated(kMaxOps, {.key = "k", .end = "l", .count_only = true})));
}

TEST_F(ReadLimit, gives_overlapping_reads_the_answers_of_the_store) {
  fill(12, 3);
  const Txn reads{.then = {Range{"k1"}, Range{"k1"}, Range{"k1", "k3", 2}, Range{"k10", "k2", 1, true, false, true},
                           Range{"k3"}, Range{"k9", "k5"}, Range{"k7", Bytes(kNoEnd)}, Range{"missing"}}};
  EXPECT_EQ(to_wire(*read_within_limit(store_, reads)), to_wire(*store_.txn(reads)));
}

TEST_F(ReadLimit, lets_a_change_name_one_key_four_times_in_each_part) {
  const std::vector<Guard> guards(kMostOverlap, {.key = "k"});
  const std::vector<Op> reads(kMostOverlap, all_);
  const Txn most{guards, reads, reads};
  EXPECT_TRUE(check_overlap(most));
  Txn guard = most, then = most, otherwise = most;
  guard.guards.push_back({.key = "a", .end = "z"});
  then.then.emplace_back(Range{"k"});
  otherwise.otherwise.emplace_back(Range{"k"});
  for (const Txn& more : {guard, then, otherwise}) EXPECT_EQ(check_overlap(more).error(), Error::NoSystemResources);

  Txn apart;
  for (int i = 0; i < 100; ++i) apart.guards.push_back({.key = std::to_string(i)});
  EXPECT_TRUE(check_overlap(apart));
}

}  // namespace
}  // namespace clus::store::remote
