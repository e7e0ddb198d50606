#pragma once
// Probes for OCF resources that run on this machine outside the cluster's control, and publishes the results as
// model::AgentProbes. It runs "monitor" for each allowed agent whose lock this machine does not hold: when the lease
// begins, when another machine takes the lock, and every 20 seconds. It also gives a new resource the timeouts that its
// agent advises.
//
//   - Each probe yields a result by its timeout, even if the agent cannot be killed.
//   - A failed probe does not undo an earlier "running". Only "not running", a reboot, a start on this machine or
//     root's confirmation does.
//   - A failed probe leaves a resource that requires fencing in an unknown state, unless its agent cannot work here. If
//     a start elsewhere is waiting, the agent's "stop" runs to settle the state. If that stop fails, the resource is
//     stuck and can get this machine fenced, unless the start is on the resource's last owner. Before a resource's
//     first start, or after its properties have changed, only a stop that hangs makes it stuck.
//   - Once a stop has failed, "not running" no longer settles the state. A repeated stop does so only as
//     runner/core/agent_rules.hpp permits. That also holds for a new resource with the same lock.
//   - A start on this machine first cancels the probes of its lock, so the cluster's own resource is never reported.
//
// The prober lasts one lease. It has its own thread, plus one per agent action. The public methods are thread-safe.
#include <condition_variable>
#include <future>
#include <map>
#include <set>

#include "model/hosting/track_record.hpp"
#include "model/state/nodes/agent_probes.hpp"
#include "node/daemon/rounds.hpp"
#include "node/host/lease_clock.hpp"
#include "node/runner/futures.hpp"
#include "node/runner/site_line.hpp"
#include "runner/core/locks.hpp"
#include "runner/permissions/permissions.hpp"
#include "runner/processes/processes.hpp"

namespace clus::node {

inline Millis probe_timeout_of(const model::Assignment& assignment) {
  return std::min<Millis>(assignment.deadlock_ms, 60'000);
}

class AgentProber {
 public:
  AgentProber(const Files& files, SiteLine& site, model::Shift shift, runner::Processes& processes);

  void note_change();  // wakes the prober's thread after the cluster state has changed

  // Cancels the background probes and stops of the agent with the lock name `lock`, so that none overlaps its start
  // here. Returns whether all have ended. Call it after acquiring the lock.
  bool make_way(const std::string& lock);

  // Records that a start under `lock` has begun, and so clears the resource's probe result. No earlier time is safe:
  // only after a start must the driver stop what the probe found running, before the lock is released.
  void note_start(const std::string& lock);

  // Returns the resources that justify fencing this machine: their unknown state here blocks a start elsewhere, and
  // their stops have been failing since `time_ms` or earlier.
  std::vector<model::Assignment> stuck_since(Millis time_ms);

  // Sets or clears root's confirmation that a resource has stopped. A confirmation overrides failed probes for a
  // minute, and keeps the resource from causing a fence of this machine until its agent works again.
  void set_confirmed(const std::string& resource_id, bool is_confirmed);
  bool is_confirmed(const std::string& resource_id);

 private:
  template <class T>
  struct Call {
    std::future<T> result{};
    std::stop_source cancel{};
    // The revision of the resource's lock when this action began, which identifies a stale result.
    store::Revision answers = 0;
    Millis due_ms = 0, overdue_ms = 0;

    bool is_in_time() const { return result.valid() && boot_ms() < overdue_ms; }
  };

  struct Monitored {
    runner::AgentState state{};
    // Ids of the resources that this one depends on, if the probe returned an error that their absence could explain.
    std::vector<std::string> excusers{};
  };

  struct Job {
    model::Assignment assignment{};
    bool lingers = false;
    std::string lock{};
    // Highest revision seen of the resource's lock. A node that wants to start the resource rewrites the lock to
    // request a fresh probe.
    store::Revision asked = 0;
    bool is_absent = false;  // the resource requires fencing, and a probe or stop has shown that it does not run here
    // Ids of the resource's dependencies, whose absence here would explain the last probe's error; see is_excused().
    std::vector<std::string> excusers{};

    // Ids of the resource's dependencies, whose absence here would explain the probe error that triggered the stop.
    std::vector<std::string> excusers_of_stop{};
    Call<Monitored> monitor{};
    Call<runner::Outcome> stop{};
    // The revision of the resource's lock at which a stop succeeded. Until the lock changes, failed probes do not make
    // the state unknown again.
    std::optional<store::Revision> stopped_for{};
    std::optional<Millis> stuck_ms{}, confirmed_ms{};
    bool stop_hangs = false;
    // The resource's lock name when the unconfirmed stop was first tried, to detect changed properties. Empty if
    // unknown.
    std::string first_stopped_lock{};
    bool awaits_first_stop = false;  // a stop is already recorded as begun, but is not launched yet
    std::future<Status> timeouts{};

    bool has_calls() const { return is_running(monitor.result) || is_running(stop.result); }
  };

  void round();
  void load();
  void read_agents(const std::vector<runner::Lock>& locks);
  std::map<std::string, model::TrackRecord> read_awaited();
  static void note_state(const Job& job, model::AgentProbe& probe, const runner::AgentState& state);
  static void note_stopped(Job& job, model::AgentProbe& probe, store::Revision question);
  static void collect(Job& job, model::AgentProbe& probe);
  bool is_excused(const Job& job, const model::AgentProbe& probe) const;
  void tend(const model::Assignment& assignment, const std::vector<runner::Lock>& locks,
            const model::TrackRecord* awaited);
  void probe_if_due(Job& job, model::AgentProbe& probe, const std::vector<runner::Lock>& locks);
  std::optional<runner::Grant> grant_for(Job& job, model::AgentProbe& probe);
  void launch_monitor(Job& job, const runner::Grant& grant);
  void launch_stop(Job& job, runner::Grant grant);
  void publish();

  const Files files_;
  SiteLine& site_;
  const model::Shift shift_;
  runner::Processes& processes_;
  const std::unique_ptr<runner::Permissions> permissions_;
  std::vector<model::Assignment> agents_;
  store::Revision newest_lock_ = 0;  // highest lock revision when `agents_` was read; a newer lock forces a reload
  Millis agents_due_ms_ = 0;
  model::AgentProbes found_, published_;
  // Resources whose failed stop root has overridden with confirm-stopped, still to be logged in the role's history.
  std::vector<model::Assignment> forgiven_;

  std::mutex mutex_;  // guards the members below
  std::condition_variable changed_;
  bool has_changed_ = true;
  bool has_taken_lock_ = false;      // a lock was taken or a start begun here, so round()'s copy of the locks is stale
  std::ptrdiff_t running_ = 0;       // number of probes that are running and have not timed out
  std::map<std::string, Job> jobs_;  // by resource id
  std::set<std::string> started_;    // names of this machine's locks under which a start has begun

  Rounds rounds_{std::chrono::milliseconds(50), [this] { round(); }};
};

}  // namespace clus::node
