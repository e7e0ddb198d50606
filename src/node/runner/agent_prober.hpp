#pragma once
// Keeps the machine's model::AgentProbes true. It runs "monitor" for each allowed agent whose lock the machine does not
// hold: when the shift begins, when another machine takes the lock, and every 20 seconds. It starts and stops nothing.
// It also gives a new resource the timeouts that its agent advises.
//
//   - Each question gets an answer within the probe's timeout, even if the agent cannot be killed.
//   - A probe that fails does not undo an earlier "running". Only "not running", a reboot or the lock does.
//   - No probe overlaps a start on this machine, so it never takes the cluster's own resource for a stray one.
//
// The shift owns it. It has a thread of its own, and one for each probe. The public methods are for any other.
#include <condition_variable>
#include <future>
#include <map>

#include "model/state/nodes/agent_probes.hpp"
#include "node/daemon/rounds.hpp"
#include "node/runner/site_line.hpp"
#include "runner/core/locks.hpp"
#include "runner/permissions/permissions.hpp"
#include "runner/processes/processes.hpp"

namespace clus::node {

inline Millis probe_timeout_of(const model::Duty& duty) { return std::min<Millis>(duty.deadlock_ms, 60'000); }

class AgentProber {
 public:
  AgentProber(const Files& files, SiteLine& site, model::Shift shift, runner::Processes& processes);

  void note_change();  // of the site

  // To be called after this machine has taken the lock. Cancels its probes, and returns whether all have ended.
  bool make_way(const std::string& lock);

 private:
  struct Job {
    std::string lock{};
    store::Revision answers = 0;
    Millis due_ms = 0, overdue_ms = 0;
    std::future<runner::AgentState> result{};
    std::stop_source cancel{};
    std::future<Status> timeouts{};
  };

  void round();
  void load();
  void read_agents(const std::vector<runner::Lock>& locks);
  void collect(Job& job, model::AgentProbe& probe);
  void tend(const model::Duty& duty, const std::vector<runner::Lock>& locks);
  void launch(Job& job, const model::Duty& duty, const runner::Grant& grant);
  void publish();

  SiteLine& site_;
  const model::Shift shift_;
  runner::Processes& processes_;
  const std::unique_ptr<runner::Permissions> permissions_;
  std::vector<model::Duty> agents_;
  store::Revision newest_lock_ = 0;  // when they were read
  Millis agents_due_ms_ = 0;
  model::AgentProbes found_, published_;

  std::mutex mutex_;  // of what follows
  std::condition_variable changed_;
  bool has_changed_ = true;
  bool has_taken_lock_ = false;      // since the round has read the locks
  std::ptrdiff_t running_ = 0;       // probes that are not overdue
  std::map<std::string, Job> jobs_;  // by the id of the resource

  Rounds rounds_{std::chrono::milliseconds(50), [this] { round(); }};
};

}  // namespace clus::node
