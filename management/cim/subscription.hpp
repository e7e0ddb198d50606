#pragma once
// A subscription to WMI's instance creation, modification and deletion events. As in WMI, a thread polls the instances
// at the query's WITHIN interval, so a change that is undone between two polls is missed. Thread-safe.
//
// The constructor reads the first snapshot on the caller's thread, so an invalid query fails there. The polling thread
// fills a bounded queue, calls no client code, and holds no handle between polls. cancel() wakes all callers of next(),
// which must return before the destructor runs. The destructor waits for a poll in progress.
#include <condition_variable>
#include <deque>
#include <map>
#include <mutex>
#include <thread>

#include "cim/engine.hpp"

namespace clus::cim {

class Subscription {
 public:
  // Subscribes to a WQL event query. Reads the watched instances at once, and reports only later changes.
  Subscription(Target target, std::string_view query);
  ~Subscription();

  // Waits for the next event, and returns nullopt on timeout. Throws once the subscription has ended and its queue is
  // empty.
  std::optional<Instance> next(std::optional<std::chrono::milliseconds> timeout = std::nullopt);

  void cancel();

 private:
  using Snapshot = std::map<std::string, InstancePtr>;  // instances by their relative object path

  Snapshot read_snapshot(const Snapshot* before) const;
  void watch(Snapshot before);
  void compare(const Snapshot& before, const Snapshot& now);
  void queue_event(const char* kind, const InstancePtr& instance, const InstancePtr& previous);
  void end(const Failure& why);

  const Target target_;
  const EventQuery query_;
  std::mutex mutex_;  // guards `events_` and `end_`
  std::condition_variable changed_;
  std::deque<Instance> events_;
  std::optional<Failure> end_;
  std::thread thread_;
};

}  // namespace clus::cim
