#pragma once
// A group on a stage: three nodes, a clock, and resources that take the time and come to the end that a test says.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "base/contains.hpp"
#include "failover/candidates.hpp"
#include "failover/commands.hpp"
#include "failover/planner.hpp"
#include "failover/thresholds.hpp"

namespace clus::failover::test {

using S = ResourceState;

class Stage : public testing::Test, protected Mailbox {
 protected:
  Stage() {
    world_.now_ms = 1'000'000;
    world_.nodes = {{1, "N1", true, false}, {2, "N2", true, false}, {3, "N3", true, false}};
    world_.mailbox = this;
    group_.id = "g";
    group_.place = Place(1);
  }

  // ---- setting it up ----

  Resource& add(const std::string& name, std::vector<std::vector<std::size_t>> needs = {}, S state = S::Offline) {
    Resource resource;
    resource.id = resource.name = name;
    resource.needs = std::move(needs);
    resource.wanted = true;
    resource.persistent_state = kStarted;
    resource.state = state;
    return group_.resources.emplace_back(std::move(resource));
  }
  Node& node(NodeNumber number) { return world_.nodes[number - 1]; }

  // Of every resource, and of one on one node; the strongest said last.
  Millis online_ms_ = 0, offline_ms_ = 0;
  bool answers_ = true;  // or else the test reports
  std::map<std::pair<std::string, NodeNumber>, Error> fails_;   // node 0: everywhere

  // ---- letting it play ----

  void play() {
    advance(group_, world_);
    for (const Resource& each : group_.resources) {
      const auto coming = coming_.find(each.name);
      if (coming != coming_.end() && each.order.is_open()) group_.due_ms = std::min(group_.due_ms, coming->second.first);
    }
  }
  void report(const std::string& name, std::uint32_t order, Error status = Error::None) {
    coming_[name] = {world_.now_ms, Report{order, status}};
    play();
  }
  void play_after(Millis ms) {
    world_.now_ms += ms;
    play();
  }
  // Until nothing is due any more, so many times at most; how often time had to pass.
  int play_out(int most = 1'000) {
    play();
    int times = 0;
    for (; group_.due_ms != 0 && times < most; ++times) {
      EXPECT_GT(group_.due_ms, world_.now_ms);
      play_after(group_.due_ms - world_.now_ms);
    }
    return times;
  }
  std::vector<S> states() const {
    std::vector<S> found;
    for (const Resource& each : group_.resources) found.push_back(each.state);
    return found;
  }

  Error status_of_start(const Resource& resource) const {
    for (const NodeNumber number : {resource.order.node, NodeNumber{0}})
      if (const auto found = fails_.find({resource.name, number}); found != fails_.end()) return found->second;
    return Error::None;
  }
  void send(const Group&, const Resource& resource) override {
    if (!answers_) return;
    const Task task = resource.order.task;
    const Millis delay_ms = task == Task::Start ? online_ms_ : task == Task::Stop ? offline_ms_ : 0;
    coming_[resource.name] = {world_.now_ms + delay_ms,
                              Report{resource.order.number, task == Task::Start ? status_of_start(resource) : Error::None}};
  }
  std::optional<Report> receive(const Group&, const Resource& resource) override {
    const auto found = coming_.find(resource.name);
    if (found == coming_.end() || found->second.first > world_.now_ms) return std::nullopt;
    return coming_.extract(found).mapped().second;
  }

  std::map<std::string, std::pair<std::int64_t, Report>> coming_;
  Group group_;
  World world_;
};

}  // namespace clus::failover::test
