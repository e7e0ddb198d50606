#pragma once
// Publishes this machine's model::Readiness from a background thread: what would keep each resource from starting here,
// plus warnings and counters. The Inspector starts no resource and takes no resource lock. Its constructor's references
// must outlive it. The public methods are thread-safe.
#include <atomic>
#include <map>
#include <mutex>
#include <set>

#include "model/state/nodes/readiness.hpp"
#include "node/runner/fencer.hpp"
#include "node/runner/renewer.hpp"
#include "runner/network/network.hpp"
#include "runner/permissions/permissions.hpp"
#include "runner/processes/forecast.hpp"

namespace clus::node {

class Inspector {
 public:
  Inspector(const Files& files, SiteLine& site, const Renewer& renewer, runner::Network& network, Fencer& fencer);

  void note_change() { has_site_changed_ = true; }
  void set_kept_locks(std::vector<model::Readiness::Warning> warnings);

 private:
  struct Rivalry {
    Millis due_ms = 0;  // when to check next whether another host answers for the address
    std::string mac{};
  };

  void round();
  void inspect(const std::vector<model::Assignment>& assignments);
  void foresee_all(const std::vector<model::Assignment>& assignments, const runner::Reserved& reserved,
                   model::Readiness& found);
  runner::Outcome foresee(const runner::Grant& grant);
  void probe_one_address();
  void publish();

  const Files files_;
  SiteLine& site_;
  const Renewer& renewer_;
  runner::Network& network_;
  Fencer& fencer_;
  const std::unique_ptr<runner::Permissions> permissions_;
  runner::processes::Forecaster forecaster_;
  std::optional<model::Readiness> earlier_;  // the report stored under the previous lease, to continue its counters
  model::Readiness inspected_;
  std::vector<model::Assignment> assignments_;
  std::map<runner::Ip, Rivalry> rivalries_;
  std::uint32_t lapses_ = 0;
  std::string published_;
  std::set<std::string> logged_;
  Millis due_ms_ = 0, rests_until_ms_ = 0;
  std::atomic<bool> has_site_changed_{false};
  std::mutex mutex_;  // guards kept_locks_
  std::vector<model::Readiness::Warning> kept_locks_;
  Rounds rounds_{std::chrono::milliseconds(250), [this] { round(); }};
};

}  // namespace clus::node
