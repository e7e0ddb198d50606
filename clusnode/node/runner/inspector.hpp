#pragma once
// Keeps the machine's model::Readiness true, in a thread of its own. It starts nothing and takes no lock.
// Readiness is what would keep each resource from starting here, with warnings and counters.
// The shift owns it, and what it is given outlives it. The public methods are for any thread.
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
    Millis due_ms = 0;  // of the next probe
    std::string mac{};
  };

  void round();
  void inspect(const std::vector<model::Assignment>& assignments);
  void foresee_all(const std::vector<model::Assignment>& assignments, const runner::Reserved& reserved,
                   model::Readiness& found);
  runner::processes::Forecast foresee(const model::Assignment& assignment, const runner::Reserved& reserved);
  void probe_one_address();
  void publish();

  const Files files_;
  SiteLine& site_;
  const Renewer& renewer_;
  runner::Network& network_;
  Fencer& fencer_;
  const std::unique_ptr<runner::Permissions> permissions_;
  runner::processes::Forecaster forecaster_;
  std::optional<model::Readiness> earlier_;  // of the last shift, for its counts
  model::Readiness inspected_;
  std::vector<model::Assignment> assignments_;  // that were inspected
  std::map<runner::Ip, Rivalry> rivalries_;
  std::uint32_t lapses_ = 0;
  std::string published_;
  std::set<std::string> logged_;
  Millis due_ms_ = 0, rests_until_ms_ = 0;
  std::atomic<bool> has_site_changed_{false};
  std::mutex mutex_;  // of kept_locks_
  std::vector<model::Readiness::Warning> kept_locks_;
  Rounds rounds_{std::chrono::milliseconds(250), [this] { round(); }};
};

}  // namespace clus::node
