#include "node/site/capacity.hpp"

#include <gtest/gtest.h>
#include <unistd.h>

#include <fstream>

#include "node/host/supplies.hpp"

namespace clus::node {
namespace {

constexpr std::int64_t kMiB = 1 << 20;

TEST(Capacity, follows_the_scarcest_supply_and_names_it) {
  const Capacity by_run = capacity_of({.run = 80 * kMiB, .quota = 160 * kMiB, .memory = 800 * kMiB}, "n1");
  EXPECT_EQ(by_run.bytes, 10 * kMiB);
  EXPECT_EQ(why_full(by_run, {10 * kMiB + kMiB / 2, 1}),
            "The site is full: its state has 10.5 MiB, and the limit is 10 MiB. Delete registry keys, objects or "
            "clusters, or increase the size of /run on n1, which sets the limit.");
  EXPECT_EQ(capacity_of({.run = 80 * kMiB, .quota = 16 * kMiB}, "n2").set_by, "the quota of etcd on n2");
  EXPECT_EQ(capacity_of({.run = 80 * kMiB, .memory = 64 * kMiB}, "n3").set_by, "the memory of n3");
  EXPECT_EQ(capacity_of({}, "n4").bytes, Capacity::kMostBytes);
}

TEST(Capacity, of_two_machines_has_the_shorter_history_even_if_the_other_sets_the_limit) {
  const Capacity both = smaller_of(capacity_of({.run = 8 * kMiB}, "n1"), capacity_of({.quota = 32 * kMiB}, "n2"));
  EXPECT_EQ(both.set_by, "the size of /run on n1");
  EXPECT_EQ(both.history_bytes, 2 * kMiB);
}

TEST(Capacity, is_reached_by_many_small_rows_too) {
  const store::Size many{kMiB, Capacity::kMostKeys};
  EXPECT_TRUE(Capacity().is_reached_by(many));
  EXPECT_FALSE(Capacity().is_reached_by({kMiB, Capacity::kMostKeys - 1}));
  EXPECT_NE(why_full({}, many).find(std::to_string(Capacity::kMostKeys) + " rows"), std::string::npos);
}

TEST(Memory, is_the_least_limit_of_the_control_groups_above_the_process) {
  const Path root = Path(testing::TempDir()) / ("memory-" + std::to_string(::getpid()));
  create_directories(root / "self");
  create_directories(root / "slice/unit");
  std::ofstream(root / "self/cgroup") << "1:name=other:/\n0::/slice/unit\n";
  std::ofstream(root / "slice/unit/memory.max") << "max\n";
  EXPECT_GT(memory_size(root, root), 100 * kMiB);
  std::ofstream(root / "slice/memory.max") << 100 * kMiB << '\n';
  EXPECT_EQ(memory_size(root, root), 100 * kMiB);
  remove_all(root);
}

}  // namespace
}  // namespace clus::node
