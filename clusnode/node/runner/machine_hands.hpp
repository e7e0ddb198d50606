#pragma once
// The hands of the foreman on a real machine: root's file, the locks and reports in the site, and the drivers.
#include <future>
#include <map>
#include <memory>
#include <set>

#include "model/state/nodes/readiness.hpp"
#include "node/runner/calls.hpp"
#include "node/runner/fencer.hpp"
#include "node/runner/site_line.hpp"
#include "node/runner/start_inquiry.hpp"
#include "node/runner/stop_list.hpp"
#include "node/runner/watchdog.hpp"
#include "runner/core/locks.hpp"

namespace clus::node {

class MachineHands final : public runner::Hands {
 public:
  struct Tools {
    runner::Network& network;
    runner::Processes& processes;
    runner::Dlls& dlls;
    Calls& calls;
    StopList& stop_list;
    Watchdog& watchdog;
    Fencer& fencer;
    AgentProber& prober;
  };

  // `adopted` has the leftovers that the foreman is stopping already, by lock.
  MachineHands(const Files& files, SiteLine& site, const model::Shift& shift, Tools tools,
               const std::map<std::string, Adoption>& adopted);

  Result<Claim> claim(const model::Assignment& assignment) override;
  Status release(const model::Assignment& assignment) override;
  Status report(const model::Assignment& assignment, const runner::Outcome& outcome, bool releases) override;
  Status note_wait(const model::Assignment& assignment, const std::string& why) override;
  void begin(const model::Assignment& assignment, runner::Call call) override;
  void cancel(const model::Assignment& assignment) override { tools_.calls.cancel(assignment.resource_id); }
  bool has_alternative(const model::Assignment& assignment, const runner::Outcome& failure) override;
  bool is_blocked(const model::Assignment& assignment) override;
  bool has_running_action(const model::Assignment& assignment) override;

  // From now on, no call of the foreman and no tidy() waits for the site, which may have lost its majority.
  void wind_up() { winds_up_ = true; }

  // Has the machine resolve those of the names that root's file permits.
  void resolve(const std::vector<model::HostName>& names);

  // Has the cluster know the resource DLLs of root's file, and hosts them. The file is read only if `reads_file`.
  void follow_dlls(const model::Assignments& assignments, bool reads_file);

  // Frees locks that protect nothing, and has the foreman terminate what earlier shifts have left.
  void sweep(runner::Foreman& foreman);
  bool awaits_leftovers() const { return !has_swept_ || is_watched_for_leftovers_; }

  // To be called after the foreman has worked: stores what drivers have found, tells the fencer what is stuck,
  // passes on root's confirmations, and disarms a watchdog that is idle.
  void tidy(runner::Foreman& foreman);

  // Returns a warning for each lock that may never be freed without a fence, a reboot or root.
  std::vector<model::Readiness::Warning> describe_kept_locks(const runner::Foreman& foreman) const;

  // Lets the groups go on whose stuck resources the foreman has terminated since, by its own retries.
  void report_recovered(const model::Assignments& assignments, const runner::Foreman& foreman);

  // At the end of the shift. It needs no daemon.
  Status free_all_unused(const runner::Foreman& foreman);

 private:
  struct Holding {
    runner::Grant grant;
    model::Wish wish{};                  // of which the grant was made
    std::optional<runner::Lock> left{};  // by an earlier shift
    std::optional<StartInquiry> inquiry{};
    std::future<Status> release{};  // frees the lock while the runner winds up
  };

  bool is_taken(const runner::Grant& grant, const model::Assignment& assignment);
  Result<Claim> claim_lingering(const model::Assignment& assignment, const runner::Grant& grant);
  Result<Claim> claim_unit(const model::Assignment& assignment, runner::Grant grant);
  Result<Claim> claim_agent(const model::Assignment& assignment, runner::Grant grant);
  Result<Claim> claim_lock(const model::Assignment& assignment, const runner::Grant& grant);
  Result<Claim> face(const runner::Locks::Obstacle& obstacle, const model::Assignment& assignment,
                     const runner::Grant& grant);
  Result<Claim> list_for_stop(const model::Assignment& assignment, const std::string& lock);
  std::function<Status()> release_of(const std::string& resource_id);
  void unlist_stopped(const std::string& resource_id);
  Status free_holding(const std::string& resource_id);
  bool lingers(const model::Assignment& assignment);
  bool frees_if_confirmed(const Leftover& unlisted);
  std::string resource_of(const std::string& holding_id) const;
  void follow_confirmations(runner::Foreman& foreman);
  void record_forgiven_stops();
  void disarm_left_watchdog();
  void tell_once(const std::string& warning);

  const Files files_;
  SiteLine& site_;
  const model::Shift shift_;
  const Tools tools_;
  const std::unique_ptr<runner::Permissions> permissions_;
  runner::Locks locks_;
  std::map<std::string, Holding> holdings_;    // by resource, from before its lock is taken until that is freed
  std::map<std::string, Millis> answered_ms_;  // when a probe has met another machine, by the lock of the address
  std::map<std::string, std::string>
      confirmed_;                      // resources that root says it has stopped, by the ids of their assignments
  std::vector<std::string> unlisted_;  // locks of earlier shifts, whose resources the allowlist lacks
  std::set<std::string> told_;
  bool has_swept_ = false, winds_up_ = false;
  bool is_watched_for_leftovers_ = false;  // others count on the watchdog of an earlier shift
};

}  // namespace clus::node
