#pragma once
// Detects and records that the daemon's machine was removed from its site. Threads: any.
#include <atomic>
#include <latch>
#include <mutex>

#include "node/site/standing.hpp"

namespace clus::node {

class RemovalWatch {
 public:
  RemovalWatch(Files files, Settings settings, Tls tls)
      : files_(std::move(files)), tls_(std::move(tls)), settings_(std::move(settings)) {}

  bool is_dismissed() const noexcept { return is_dismissed_; }

  // To be called when a majority has been reached, and before the daemon serves: the majority may be of a replaced site.
  // If the daemon must not serve, the call blocks until a Release ends, and then throws a Refusal. A replica that tried
  // again would make its readers wait.
  void admit_programs();

  class Release {
   public:
    explicit Release(RemovalWatch& removal_watch) : removal_watch_(removal_watch) {}
    ~Release() { removal_watch_.released_.count_down(); }
    Release(const Release&) = delete;
    Release& operator=(const Release&) = delete;

   private:
    RemovalWatch& removal_watch_;
  };

  // To be called once a second. `copy` is null while the replica is not current. A machine with its alive key is not
  // asked, so a healthy site sends these requests only to its former machines.
  void round(const Settings& settings, store::Store* copy);

 private:
  void ask(const Settings& settings, const std::vector<Machine>& machines);
  void dismiss(const Dismissal& found);

  const Files files_;
  const Tls tls_;
  std::latch released_{1};
  std::atomic<unsigned> rounds_{0};
  std::mutex mutex_;  // of settings_
  Settings settings_;
  std::atomic<bool> is_found_{false}, is_dismissed_{false};  // the removal is detected; it is recorded
};

}  // namespace clus::node
