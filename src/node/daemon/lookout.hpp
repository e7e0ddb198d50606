#pragma once
// Finds out for a daemon that its machine belongs to its site no longer, and remembers that. Threads: any.
#include <atomic>
#include <mutex>

#include "node/site/standing.hpp"

namespace clus::node {

class Lookout {
 public:
  Lookout(Files files, Settings settings, Tls tls)
      : files_(std::move(files)), tls_(std::move(tls)), settings_(std::move(settings)) {}

  bool is_dismissed() const noexcept { return is_dismissed_; }

  // To be called when a majority has been reached, and before the daemon serves: the majority may be of a replaced site.
  // Throws a Refusal when it must not serve.
  void admit_programs();

  // To be called once a second. `copy` is null while that is not current. A machine with its alive key is not asked,
  // so a site that is well has no traffic from this.
  void round(const Settings& settings, store::Store* copy);

 private:
  void ask(const Settings& settings, const std::vector<Machine>& machines);
  void dismiss(const Dismissal& found);

  const Files files_;
  const Tls tls_;
  std::mutex mutex_;  // of settings_
  Settings settings_;
  std::atomic<bool> is_found_{false}, is_dismissed_{false};  // the second, once it is remembered
};

}  // namespace clus::node
