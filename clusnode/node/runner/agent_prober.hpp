#pragma once
// Keeps the machine's model::AgentProbes true. It runs "monitor" for each allowed agent whose lock the machine does not
// hold: when the shift begins, when another machine takes the lock, and every 20 seconds.
// It also gives a new resource the timeouts that its agent advises.
//
//   - Each question gets an answer within the probe's timeout, even if the agent cannot be killed.
//   - A probe that fails does not undo an earlier "running". Only "not running", a reboot, a start here or root does.
//   - After a probe that fails, the state is unknown. While a start elsewhere waits for that, the agent's "stop" settles
//     it. A stop that fails makes the resource stuck, like one that the cluster has started, if the start is on
//     another machine than the last. Before a first start it does so only if it hangs.
//   - Once a stop has failed, "not running" no longer settles the state. A repeated stop does so only as
//     runner/core/agent_rules.hpp permits. That also holds for a new resource with the same lock.
//   - No probe overlaps a start on this machine, so it never takes the cluster's own resource for a stray one.
//
// The shift owns it. It has a thread of its own, and one for each call. The public methods are for any other.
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

  void note_change();  // of the site

  // To be called after this machine has taken the lock. Cancels its probes, and returns whether all have ended.
  bool make_way(const std::string& lock);

  // To be called when a start begins. Only from then on does the lock cover what was found: a stop must follow.
  void note_start(const std::string& lock);

  // Returns the resources of unknown state whose stops have failed since that time or longer, while a start waits.
  std::vector<model::Assignment> stuck_since(Millis time_ms);

  // Root's word that a resource has stopped. It answers for the agent for a minute, and spares the machine a fence until
  // the agent works again.
  void set_confirmed(const std::string& resource_id, bool is_confirmed);
  bool is_confirmed(const std::string& resource_id);

 private:
  template <class T>
  struct Call {
    std::future<T> result{};
    std::stop_source cancel{};
    store::Revision answers = 0;
    Millis due_ms = 0, overdue_ms = 0;

    bool is_in_time() const { return result.valid() && boot_ms() < overdue_ms; }
  };

  struct Monitored {
    runner::AgentState state{};
    std::vector<std::string> excusers{};  // the resources whose absence would explain its error
  };

  struct Job {
    model::Assignment assignment{};
    bool lingers = false;
    std::string lock{};
    store::Revision asked = 0;
    bool is_absent = false;               // it lingers, and a probe or a stop has shown that it does not run here
    std::vector<std::string> excusers{};  // of the last probe
    std::vector<std::string> excusers_of_stop{};  // of the probe that has led to the stop
    Call<Monitored> monitor{};
    Call<runner::Outcome> stop{};
    std::optional<store::Revision> stopped_for{};  // the question that a stop has answered, whatever later probes fail
    std::optional<Millis> stuck_ms{}, confirmed_ms{};
    bool stop_hangs = false;
    std::string first_stopped_lock{};  // by the first of the stops that it owes; empty: unknown
    bool awaits_first_stop = false;    // owes_stop is set before a stop begins, and none has begun since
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
  store::Revision newest_lock_ = 0;  // when they were read
  Millis agents_due_ms_ = 0;
  model::AgentProbes found_, published_;
  std::vector<model::Assignment> forgiven_;  // by root, and not yet in the history

  std::mutex mutex_;  // of what follows
  std::condition_variable changed_;
  bool has_changed_ = true;
  bool has_taken_lock_ = false;      // since the round has read the locks
  std::ptrdiff_t running_ = 0;       // probes that are not overdue
  std::map<std::string, Job> jobs_;  // by the id of the resource
  std::set<std::string> started_;    // the locks of this machine under which a start has begun

  Rounds rounds_{std::chrono::milliseconds(50), [this] { round(); }};
};

}  // namespace clus::node
