#pragma once
// Events of instances. As in WMI, a thread reads the instances at the interval of WITHIN and compares them, so a change
// that is undone meanwhile is not seen. May be used from several threads.
//
// The front end owns the Subscription, which owns the thread and a bounded queue. The constructor reads the first
// snapshot on the caller's thread, so an invalid query fails there. The thread calls no client code, and holds no
// handle between two readings. cancel() wakes all callers of next(); they must have returned before the destructor,
// which waits for a reading in progress.
#include <condition_variable>
#include <deque>
#include <map>
#include <mutex>
#include <thread>

#include "cim/engine.hpp"

namespace clus::cim {

class Subscription {
 public:
  // Every change after it has returned counts.
  Subscription(Target target, std::string_view query);
  ~Subscription();

  // Returns nothing when the time is up. Throws once the subscription has ended, and its events have been taken.
  std::optional<Instance> next(std::optional<std::chrono::milliseconds> timeout = std::nullopt);

  void cancel();

 private:
  using Snapshot = std::map<std::string, InstancePtr>;  // by path

  Snapshot look(const Snapshot* before) const;
  void watch(Snapshot before);
  void compare(const Snapshot& before, const Snapshot& now);
  void offer(const char* kind, const InstancePtr& instance, const InstancePtr& previous);
  void end(const Failure& why);

  const Target target_;
  const EventQuery query_;
  std::mutex mutex_;  // of what follows
  std::condition_variable changed_;
  std::deque<Instance> events_;
  std::optional<Failure> end_;
  std::thread thread_;
};

}  // namespace clus::cim
