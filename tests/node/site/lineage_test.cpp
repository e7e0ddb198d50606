#include "node/site/lineage.hpp"

#include <gtest/gtest.h>

namespace clus::node {
namespace {

constexpr char kFirstSite[] = "01a3576e-52c1-7b0e-9d1f-6a4f0c2e8b37";
constexpr char kStrangeSite[] = "01a3576e-52c1-7b0e-9d1f-000000000001";
constexpr Millis kToday_ms = 1'800'000'000'000;

TEST(Lineages, let_the_later_of_two_restores_of_one_backup_replace_the_earlier) {
  const std::string earlier = successor_of(kFirstSite, 400, kToday_ms);
  const std::string later = successor_of(kFirstSite, 400, kToday_ms + 1'000);
  EXPECT_TRUE(replaces(earlier, kFirstSite));
  EXPECT_TRUE(replaces(later, earlier));
  EXPECT_FALSE(replaces(earlier, later));
  EXPECT_FALSE(replaces(later, later));
  EXPECT_FALSE(replaces(later, kStrangeSite));
  EXPECT_EQ(base_of(kStrangeSite), 0);
}

TEST(Lineages, go_on_upwards_when_the_clock_is_behind) {
  const std::string earlier = successor_of(kFirstSite, 400, kToday_ms);
  EXPECT_GT(base_of(successor_of(earlier, 0, 0)), base_of(earlier) + 1'000'000);
}

TEST(Lineages, keep_their_ids_short_enough_for_a_host_name) {
  EXPECT_LE(successor_of(successor_of(kFirstSite, 0, kToday_ms), 0, kToday_ms + 1).size(), 63u);
}

}  // namespace
}  // namespace clus::node
