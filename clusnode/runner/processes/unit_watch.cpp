#include "runner/processes/unit_watch.hpp"

#include <algorithm>

namespace clus::runner::processes {

Outcome verify_run(const Unit& unit, const std::string& run) {
  if (unit.run() == run) return {};
  const Failure failure = unit.ending();
  return {failure.status, failure.what()};
}

UnitWatch::UnitWatch() : bus_([this](const std::string& path) { hear(path); }) {}

void UnitWatch::add(const std::string& unit, const std::string& run, const void* owner, Listener listener) {
  const std::lock_guard lock(mutex_);
  if (!thread_.joinable()) thread_ = deaf_thread([this](const std::stop_token& token) { follow(token); });
  watched_[owner] = {unit, path_of_unit(unit), run, std::move(listener)};
  changed_.notify_one();
}

void UnitWatch::remove(const void* owner) {
  const std::lock_guard lock(mutex_);
  watched_.erase(owner);
}

void UnitWatch::hear(const std::string& path) {
  const std::lock_guard lock(mutex_);
  for (auto& [owner, watched] : watched_) {
    if (!path.empty() && path != watched.path) continue;
    watched.has_changed = true;
    changed_.notify_one();
  }
}

void UnitWatch::follow(const std::stop_token& token) {
  const auto next = [this] {
    return std::find_if(watched_.begin(), watched_.end(), [](const auto& each) { return each.second.has_changed; });
  };
  std::unique_lock lock(mutex_);
  while (changed_.wait(lock, token, [&] { return next() != watched_.end(); }) && !token.stop_requested()) {
    const void* const owner = next()->first;
    const Watched asked = next()->second;
    next()->second.has_changed = false;
    lock.unlock();
    Outcome found;
    const bool is_answered =
        outcome_of([&] { found = verify_run(Unit(bus_, asked.unit, token), asked.run); }).status == Error::None;
    if (!is_answered) rest(200, token);  // pause before the retry; systemd may be restarting for an update
    lock.lock();

    const auto watched = watched_.find(owner);
    if (watched == watched_.end() || watched->second.run != asked.run) continue;
    if (!is_answered) watched->second.has_changed = true;
    if (found.status == Error::None) continue;
    watched->second.listener(found);
    watched_.erase(watched);
  }
}

}  // namespace clus::runner::processes
