// Plays the foreman with a role of two disks (agents) and a server (a systemd unit), through every history with up to
// three events. Nothing fails and no timeout passes, so each resource must start whole, and stop cleanly and in order.
#include <gtest/gtest.h>

#include <algorithm>
#include <deque>
#include <map>
#include <memory>
#include <set>

#include "base/contains.hpp"
#include "model_agent.hpp"
#include "runner/core/foreman.hpp"
#include "runner/permissions/entry.hpp"

namespace clus::runner::test {
namespace {

using failover::Task;

struct RoleRules {
  bool unit_requires_fencing = std::get<Grant>(grant_of(UnitEntry{"db.service"})).lingers;
  bool lets_starts_finish = true;
  bool follows_dependencies = true;  // otherwise a resource depends on all that were online when its start began
};

class Role final : public Hands {
 public:
  Role(Choices& choices, RoleRules rules) : choices_(choices), rules_(rules) {}

  // Returns what went wrong first, or an empty string.
  std::string play() {
    constexpr int kStepsWithEvents = 10, kSteps = 40;
    for (int step = 0; step < kSteps && mishap_.empty() && !foreman_->has_wound_up(); ++step) {
      advance();
      if (step < kStepsWithEvents) choose_event();
      if (step == kStepsWithEvents) end_runner();
      advance();
      finish_oldest_call();
    }
    advance();
    for (const auto& [id, part] : parts_)
      if (part.is_there || part.has_lock) note(id + " is left");
    return mishap_;
  }

 private:
  struct Part {
    std::vector<std::string> needs{};
    std::vector<std::string> known_providers{};  // as the runner has last read them
    std::vector<std::string> online_before{};
    Task task = Task::None;
    std::uint32_t order = 0;
    bool is_online = false, is_there = false, has_lock = false, is_left_over = false;
  };

  struct Running {
    std::string id;  // ends with '*' for a resource that an earlier lease has left
    Call call;
    bool is_orphan = false;
  };

  static std::string part_of(const std::string& id) { return id.substr(0, id.find('*')); }

  Result<Claim> claim(const model::Assignment& assignment) override {
    Part& part = parts_.at(assignment.resource_id);
    if (part.is_left_over) return Claim{Claim::Kind::Waits};
    part.has_lock = true;
    return Claim{.lingers = rules_.lets_starts_finish};
  }

  Status release(const model::Assignment& assignment) override {
    Part& part = parts_.at(part_of(assignment.resource_id));
    if (part.is_left_over != assignment.resource_id.ends_with('*')) return {};
    if (part.is_there) note(assignment.resource_id + " loses its lock while it runs");
    part.has_lock = part.is_left_over = false;
    return {};
  }

  Status report(const model::Assignment& assignment, const Outcome&, bool releases) override {
    Part& part = parts_.at(assignment.resource_id);
    if (assignment.order == part.order && part.task != Task::None)
      part.is_online = std::exchange(part.task, Task::None) == Task::Start;
    return releases ? release(assignment) : Status{};
  }

  void begin(const model::Assignment& assignment, Call call) override {
    const std::string id = part_of(assignment.resource_id);
    Part& part = parts_.at(id);
    calls_.push_back({assignment.resource_id, call});
    if (call == Call::Start) part.online_before.clear();
    for (const auto& [other_id, other] : parts_) {
      if (call == Call::Start && other.is_online) part.online_before.push_back(other_id);
      if (call != Call::Start && part.is_there && other.is_there && contains(providers_of(other_id), id))
        note(std::string(id).append(" stops under ").append(other_id));
    }
    if (call == Call::Start) part.is_there = true;
  }

  void cancel(const model::Assignment& assignment) override { note(assignment.resource_id + " is cut short"); }
  Status note_wait(const model::Assignment&, const std::string&) override { return {}; }
  bool has_alternative(const model::Assignment&, const Outcome&) override { return false; }

  bool has_running_action(const model::Assignment& assignment) override {
    const std::string id = part_of(assignment.resource_id);
    return std::ranges::any_of(calls_, [&](const Running& each) { return each.is_orphan && part_of(each.id) == id; });
  }

  std::vector<std::string> providers_of(const std::string& id) const {
    std::set<std::string> all;
    for (const std::string& need : parts_.at(id).needs) {
      all.insert(need);
      for (const std::string& indirect : providers_of(need)) all.insert(indirect);
    }
    return {all.begin(), all.end()};
  }

  model::Assignment assignment_of(const std::string& id, const Part& part) const {
    return {.resource_id = id,
            .order = part.order,
            .task = part.task,
            .pending_ms = 3'600'000,
            .deadlock_ms = 3'600'000,
            .providers = rules_.follows_dependencies ? part.known_providers : part.online_before};
  }

  // Gives the next order as the cluster would. The archive is a disk that is added once the server is online.
  void plan(const std::string& id, Part& part) {
    const auto is_online = [this](const std::string& each) { return parts_.at(each).is_online; };
    const auto uses_it = [&](const auto& each) {
      return (each.second.is_online || each.second.task != Task::None) && contains(each.second.needs, id);
    };
    const bool is_added = id != "archive" || part.order != 0 || is_online("server");
    const bool starts = is_wanted_ && is_added && !part.is_online && part.task == Task::None &&
                        std::ranges::all_of(part.needs, is_online);
    const bool stops = !is_wanted_ && (part.task == Task::Start || (part.is_online && part.task == Task::None)) &&
                       std::ranges::none_of(parts_, uses_it);
    if (!starts && !stops) return;
    part.task = starts ? Task::Start : Task::Stop;
    ++part.order;
  }

  void advance() {
    std::vector<model::Assignment> assignments;
    for (auto& [id, part] : parts_) {
      if (is_up_) plan(id, part);
      if (!part.is_online && part.task == Task::None) continue;
      part.known_providers = providers_of(id);
      assignments.push_back(assignment_of(id, part));
    }
    foreman_->assign(assignments);
    foreman_->work(now_ms_ += 1'000);
  }

  void finish_oldest_call() {
    if (calls_.empty()) return;
    const Running done = calls_.front();
    calls_.pop_front();
    parts_.at(part_of(done.id)).is_there = done.call == Call::Start;
    if (!done.is_orphan) foreman_->end_call(done.id, {}, now_ms_);
  }

  void choose_event() {
    switch (choices_.fault("next",
                           {"the server needs the archive", "the data needs the archive", "the role is taken offline",
                            "the node goes down or comes up", "the lease is lost", "the runner is stopped"})) {
      case 1:
        return add_need("server", "archive");
      case 2:
        return add_need("data", "archive");
      case 3:
        is_wanted_ = false;
        return;
      case 4:
        return set_up(!is_up_ && !is_ending_);
      case 5:
        return lose_lease();
      case 6:
        return end_runner();
      default:
        return;
    }
  }

  // The cluster lets a running resource depend only on one that is online.
  void add_need(const std::string& dependent, const std::string& provider) {
    const auto is_steady = [](const auto& each) { return each.second.is_online && each.second.task == Task::None; };
    if (std::ranges::all_of(parts_, is_steady)) parts_.at(dependent).needs.push_back(provider);
  }

  void set_up(bool is_up) {
    is_up_ = is_up;
    for (auto& [id, part] : parts_) {
      part.is_online = false;
      part.task = Task::None;
    }
  }

  void end_runner() {
    is_ending_ = true;
    foreman_->wind_up();
    set_up(false);
  }

  void lose_lease() {
    if (!rules_.unit_requires_fencing && parts_.at("server").is_there) note("server is killed");
    for (Running& each : calls_) each.is_orphan = true;
    std::vector<model::Assignment> leftovers;
    for (auto& [id, part] : parts_) {
      part.is_left_over = part.has_lock;
      if (part.has_lock) leftovers.push_back(assignment_of(id + '*', part));
    }
    std::ranges::stable_sort(leftovers, {}, [](const model::Assignment& each) { return each.providers.size(); });
    foreman_ = std::make_unique<Foreman>(*this);
    for (const model::Assignment& each : leftovers) foreman_->adopt(each);
    if (is_ending_) foreman_->wind_up();
    set_up(!is_ending_);
  }

  void note(const std::string& mishap) {
    if (mishap_.empty()) mishap_ = mishap;
  }

  Choices& choices_;
  const RoleRules rules_;
  std::map<std::string, Part> parts_{{"archive", {}}, {"data", {}}, {"server", {.needs = {"data"}}}};
  std::unique_ptr<Foreman> foreman_ = std::make_unique<Foreman>(*this);
  std::deque<Running> calls_;
  bool is_wanted_ = true, is_up_ = true, is_ending_ = false;
  Millis now_ms_ = 0;
  std::string mishap_;
};

// Returns the first history of each mishap.
std::map<std::string, std::string> mishaps_with(RoleRules rules, int most_events) {
  std::map<std::string, std::string> found;
  Choices choices(most_events);
  do {
    if (const std::string mishap = Role(choices, rules).play(); !mishap.empty()) found.emplace(mishap, choices.story());
  } while (choices.next());
  return found;
}

TEST(RoleStops, FollowTheDependenciesAndCutNothingShort) {
  EXPECT_EQ(mishaps_with({}, 3), (std::map<std::string, std::string>{}));
}

TEST(RoleStops, Of080KillTheUnitCutAStartShortAndUnmountUnderTheServer) {
  EXPECT_TRUE(mishaps_with({.unit_requires_fencing = false}, 1).contains("server is killed"));
  EXPECT_TRUE(mishaps_with({.lets_starts_finish = false}, 1).contains("data is cut short"));
  EXPECT_TRUE(mishaps_with({.follows_dependencies = false}, 1).contains("archive stops under server"));
}

}  // namespace
}  // namespace clus::runner::test
