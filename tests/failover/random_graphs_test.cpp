// Compares the commands for resources with a plain model of the dependencies, in random graphs.
#include <random>
#include <set>

#include "failover/needs.hpp"
#include "stage.hpp"

namespace clus::failover::test {
namespace {

using Indexes = std::set<std::size_t>;
constexpr unsigned kGraphs = 200;

class RandomGraph : public Stage, public testing::WithParamInterface<unsigned> {
 protected:
  // Resources depend only on those of a lower rank, so there is no cycle. Each provider is required.
  RandomGraph() {
    std::vector<std::size_t> rank(2 + below(7));
    for (std::size_t i = 0; i < rank.size(); ++i) {
      rank[i] = below(100);
      add("r" + std::to_string(i)).wanted = false;
    }
    for (std::size_t from = 0; from < rank.size(); ++from)
      for (std::size_t to = 0; to < rank.size(); ++to)
        if (rank[to] < rank[from] && below(3) == 0) {
          group_.resources[from].needs.push_back({to});
          edges_.emplace_back(from, to);
        }
  }

  std::size_t below(std::size_t limit) { return random_() % limit; }
  std::size_t any_resource() { return below(group_.resources.size()); }

  // Returns what can be reached from `first` toward providers, dependents or both.
  Indexes reached(std::size_t first, bool providers, bool dependents) const {
    Indexes found{first};
    for (std::size_t round = 0; round < group_.resources.size(); ++round)
      for (const auto& [from, to] : edges_) {
        if (providers && found.contains(from)) found.insert(to);
        if (dependents && found.contains(to)) found.insert(from);
      }
    return found;
  }

  Indexes online() const {
    Indexes found;
    for (std::size_t i = 0; i < group_.resources.size(); ++i)
      if (group_.resources[i].state == S::Online) found.insert(i);
    return found;
  }

  std::mt19937 random_{GetParam()};
  std::vector<std::pair<std::size_t, std::size_t>> edges_;  // dependent, provider
};

TEST_P(RandomGraph, a_tree_has_all_that_is_connected) {
  for (std::size_t i = 0; i < group_.resources.size(); ++i) {
    EXPECT_EQ(whole_tree(group_, i), reached(i, true, true));
    EXPECT_EQ(with_needs(group_, i), reached(i, true, false));
  }
}

TEST_P(RandomGraph, a_start_takes_the_providers_along_and_a_stop_the_dependents) {
  // The owner cannot run one resource, which keeps no other from starting.
  const std::size_t size = group_.resources.size();
  Indexes expected{size};
  add("running", {}, S::Online);
  add("foreign").wanted = false;
  group_.resources.back().possible = {2};
  EXPECT_EQ(start(group_, size + 1, world_, {}), Error::NodeCannotHost);
  for (int step = 0; step < 10; ++step) {
    const std::size_t chosen = below(size);
    if (below(3) != 0) {
      EXPECT_EQ(start(group_, chosen, world_, {}), Error::None);
      expected.merge(reached(chosen, true, false));
    } else {
      EXPECT_EQ(stop(group_, chosen, world_, {}), Error::None);
      for (const std::size_t each : reached(chosen, false, true)) expected.erase(each);
    }
    play_out();
    EXPECT_EQ(online(), expected);
  }
}

TEST_P(RandomGraph, a_stop_is_pending_while_its_resource_has_an_operation) {
  EXPECT_EQ(start(group_, world_, {}), Error::None);
  play_out();
  answers_ = false;
  const std::size_t chosen = any_resource();
  const Resource& stopped = group_.resources[chosen];
  EXPECT_EQ(stop(group_, chosen, world_, {}), Error::None);
  play();
  // Stops fail at random, and terminations succeed.
  const auto has_operation = [](const Resource& each) { return each.order.is_open(); };
  for (auto& all = group_.resources; std::ranges::any_of(all, has_operation);) {
    if (has_operation(stopped)) {
      EXPECT_EQ(outcome_of_stop(group_, chosen), Error::IoPending);
    }
    const Resource& next = *std::ranges::find_if(all, has_operation);
    const bool fails = next.order.task == Task::Stop && below(2) == 0;
    report(next.name, next.order.number, fails ? Error::ResourceFailed : Error::None);
  }
  EXPECT_EQ(outcome_of_stop(group_, chosen), stopped.state == S::Offline ? Error::None : Error::ResourceFailed);
}

INSTANTIATE_TEST_SUITE_P(seed, RandomGraph, testing::Range(0U, kGraphs), testing::PrintToStringParamName());

}  // namespace
}  // namespace clus::failover::test
