#include "wait.hpp"

#include <algorithm>
#include <chrono>
#include <map>
#include <thread>

#include "failure.hpp"
#include "properties.hpp"
#include "relations.hpp"

namespace clusctl {
namespace {

using Clock = std::chrono::steady_clock;
using std::chrono::milliseconds;

// Groups on their way to an end. Whatever is due happens when somebody looks.
class Settling {
 public:
  Settling(HCLUSTER cluster, std::vector<std::string> groups) : cluster_(cluster), groups_(std::move(groups)) {}

  enum class State { OnItsWay, Failed, Quiet };

  State look() {
    State worst = State::Quiet;
    for (const auto& group : groups_.empty() ? names_of(cluster_, Kind::Group) : groups_) {
      worst = std::min(worst, look(group));
    }
    return worst;
  }

 private:
  State look(const std::string& name) {
    const Group group = open_group(cluster_, name);
    switch (GetClusterGroupState(group.get(), nullptr, nullptr)) {
      case ClusterGroupStateUnknown:
        check(GetLastError());
        return State::OnItsWay;
      case ClusterGroupPending:
        return State::OnItsWay;
      case ClusterGroupFailed:
        return look_at_resources(group.get());
      default:
        return State::Quiet;
    }
  }

  State look_at_resources(HGROUP group) {
    State worst = State::Quiet;
    for (const auto& name : resources_of(group)) {
      const Resource resource = open_resource(cluster_, name);
      const auto state = GetClusterResourceState(resource.get(), nullptr, nullptr, nullptr, nullptr);
      if (state != ClusterResourceFailed) failed_since_.erase(name);
      if (state >= ClusterResourcePending) worst = State::OnItsWay;
      if (state == ClusterResourceFailed) worst = std::min(worst, stays_failed(name) ? State::Failed : State::OnItsWay);
    }
    return worst;
  }

  // What is to be started again is started after its RestartDelay.
  bool stays_failed(const std::string& name) {
    const auto now = Clock::now();
    const auto [since, is_new] = failed_since_.try_emplace(name, now);
    if (is_new) return false;
    return now - since->second > restart_delay(name) + milliseconds(200);
  }

  milliseconds restart_delay(const std::string& name) {
    for (const auto& each : read_properties(Target(cluster_, Kind::Resource, name), Which::Common)) {
      if (each.name == "RestartDelay") return milliseconds(value_of(each).get<std::uint32_t>());
    }
    return milliseconds(0);
  }

  const HCLUSTER cluster_;
  const std::vector<std::string> groups_;
  std::map<std::string, Clock::time_point> failed_since_;
};

}  // namespace

void wait_until(Limit limit, const std::function<bool()>& reached) {
  constexpr milliseconds kStep{20};
  const auto end = Clock::now() + milliseconds(limit.milliseconds);
  while (!reached()) {
    if (Clock::now() >= end) {
      throw Failure{kTimeUp, "It is not complete after " + std::to_string(limit.milliseconds) + " ms, and goes on.",
                    "--timeout MS waits longer."};
    }
    std::this_thread::sleep_for(kStep);
  }
}

void wait_for_groups(HCLUSTER cluster, const std::vector<std::string>& groups, Limit limit,
                     const std::function<bool()>& reached) {
  Settling settling(cluster, groups);
  wait_until(limit, [&] {
    const auto state = settling.look();
    if (state == Settling::State::OnItsWay) return false;
    if (reached()) return true;
    if (state == Settling::State::Failed) throw failure_for(ERROR_RESOURCE_FAILED, nullptr);
    return false;
  });
}

}  // namespace clusctl
