#include "node/runner/shift.hpp"

#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <thread>

#include "base/log.hpp"
#include "model/keys.hpp"
#include "node/daemon/alive_key.hpp"
#include "node/refusal.hpp"
#include "node/runner/inspector.hpp"
#include "node/runner/machine_hands.hpp"
#include "node/runner/renewer.hpp"
#include "node/runner/solicitation.hpp"

namespace clus::node {
namespace {

constexpr Millis kLongestWait_ms = 250;  // of the main thread, which looks for signals in between
constexpr Millis kChores_ms = 2'000;     // assignments, locks and root's file are looked at so often without a reason
constexpr Millis kLongestBlind_ms = 20'000;  // a restart of the daemon takes far less

bool is_told_to_end(Millis wait_ms = 0) {
  sigset_t ends;
  ::sigemptyset(&ends);
  for (const int signal : {SIGTERM, SIGINT}) ::sigaddset(&ends, signal);
  const timespec wait{wait_ms / 1'000, wait_ms % 1'000 * 1'000'000};
  return ::sigtimedwait(&ends, nullptr, &wait) > 0;
}

// Only a runner that has no copy to read hears of those.
bool is_renewal(const store::Event& event) { return event.kv.key.starts_with(model::keys::kPulses); }

// Returns the revision of the machine's last shift, once that is closed and the daemon serves.
std::optional<store::Revision> await_turn(const Files& files, SiteLine& site) {
  for (std::string told; exists(files.permissions()) && !is_told_to_end(told.empty() ? 0 : kLongestWait_ms);) {
    try {
      site.keep_members();
      must(site.store().catch_up());
      if (!must(read_roster(site.store())).has(site.self())) throw Refusal("This machine was removed from its site.");
      must(model::announce_agent_probes(site.origin(), site.self().name));
      const auto rows = must(site.store().range({.key = model::keys::shift(site.self().name)})).kvs;
      if (rows.empty()) return 0;
      if (!model::decode_shift(rows.front().value).value_or(model::Shift{}).is_open) return rows.front().mod_rev;
      throw Refusal("The previous lease has not ended yet.");
    } catch (const Refusal& refusal) {
      if (std::exchange(told, refusal.what()) != refusal.what()) log::info("Waiting for a new lease. " + told);
    }
  }
  return std::nullopt;
}

class Shift {
 public:
  Shift(const Files& files, SiteLine& site, runner::Processes& processes, const ArmedDevice& armed,
        store::Revision last)
      : files_(files),
        site_(site),
        network_(runner::open_network(files.root / "etc/hosts")),
        watchdog_(files.runner_run() / "watchdog-armed", armed),
        renewer_(site, last, [this](Millis until_ms) { network_->prolong(until_ms); }),
        fencer_(files, site, renewer_.shift()),
        prober_(files, site, renewer_.shift(), processes),
        hands_(files, site, renewer_.shift(), {*network_, processes, watchdog_, fencer_, prober_}, inbox_),
        inspector_(files, site, renewer_, *network_, fencer_) {}

  [[noreturn]] void work() noexcept {
    log::info("The lease " + renewer_.shift().id + " begins.");
    const std::jthread follower([this] { follow_changes(); });
    while (!foreman_.has_wound_up()) round();
    end();
    ::_exit(0);
  }

 private:
  void round() {
    renewer_.vouch();
    if (!winds_up_) look_around();
    const Millis next_ms = foreman_.work(boot_ms());
    hands_.tidy(foreman_);
    inspector_.set_kept_locks(hands_.describe_kept_locks(foreman_));
    if (foreman_.has_wound_up()) return;
    const Millis read_ms = is_stale_ && !winds_up_ ? may_read_ms_ : next_ms;
    inbox_.run(std::min(std::min(next_ms, read_ms) - boot_ms(), kLongestWait_ms), foreman_);
  }

  void look_around() {
    const Millis now_ms = boot_ms();
    if (is_told_to_end()) return wind_up("The runner was asked to stop.");
    if (now_ms >= chores_ms_) {
      if (!exists(files_.permissions())) return wind_up(files_.permissions().string() + " has gone.");
      if (const auto roster = read_roster(site_.store()); roster && !roster->has(site_.self()))
        return wind_up("This machine was removed from its site.");
      is_stale_ = has_chores_ = true;
      hands_.sweep(foreman_);
      chores_ms_ = boot_ms() + (hands_.awaits_leftovers() ? kLongestWait_ms : kChores_ms);
    }
    if (now_ms >= may_read_ms_ && is_stale_.exchange(false)) read_assignments();
  }

  // Programs that change the site without a pause get a quarter of this thread.
  void read_assignments() {
    const Millis began_ms = boot_ms();
    const auto assignments = model::read_assignments(site_.context(), renewer_.shift());
    if (!assignments) {
      is_stale_ = true;
      may_read_ms_ = boot_ms() + kLongestWait_ms / 5;
      if (boot_ms() - seen_ms_ > std::max(kLongestBlind_ms, hold_ms_))
        wind_up("Cannot read pending operations. " + in_words(assignments.error()) + " See \"clusnode status\".");
      return;
    }
    seen_ms_ = boot_ms();
    may_read_ms_ = seen_ms_ + std::min(3 * (seen_ms_ - began_ms), kLongestWait_ms);
    hold_ms_ = assignments->hold_ms;
    renewer_.set_hold(hold_ms_);
    foreman_.assign(assignments->assignments);
    hands_.report_recovered(*assignments, foreman_);
    hands_.resolve(assignments->names);
    hands_.follow_dlls(*assignments, std::exchange(has_chores_, false));
  }

  void follow_changes() {
    for (;; std::this_thread::sleep_for(std::chrono::milliseconds(kLongestWait_ms / 5))) {
      const auto watch = site_.store().follow(0);
      if (!watch) continue;
      note_change();
      for (Error error = Error::None; error == Error::None || error == Error::WaitTimeout;) {
        const auto batch = (*watch)->next(kChores_ms);
        if (batch && !std::ranges::all_of(batch->events, is_renewal)) note_change();
        error = batch.error();
      }
    }
  }

  void note_change() {
    inspector_.note_change();
    prober_.note_change();
    if (!is_stale_.exchange(true)) inbox_.wake();
  }

  void wind_up(const std::string& why) {
    log::info(why + " All resources are stopped.");
    winds_up_ = true;
    foreman_.wind_up();
    (void)site_.repeat(runner::notice_of_end(renewer_.shift()));
  }

  // What could not be terminated dies with the process, or keeps its lock. Others must then wait for the hold time.
  void end() {
    if (!exists(files_.permissions())) hands_.resolve({});
    const Status freed = hands_.free_all_unused(foreman_);
    if (foreman_.is_machine_clear() && freed && renewer_.close()) return log::info("The lease was released.");
    log::warning("Cannot release the lease. It will expire.");
  }

  const Files& files_;
  SiteLine& site_;
  const std::unique_ptr<runner::Network> network_;
  Watchdog watchdog_;
  Renewer renewer_;
  Inbox inbox_;
  Fencer fencer_;
  AgentProber prober_;
  MachineHands hands_;
  Inspector inspector_;
  Rounds solicitations_{std::chrono::milliseconds(kChores_ms), [this] { solicit_silent_hosts(site_); }};
  runner::Foreman foreman_{hands_};
  std::atomic<bool> is_stale_{true};  // the assignments may have changed
  Millis seen_ms_ = boot_ms(), hold_ms_ = 0, may_read_ms_ = 0, chores_ms_ = 0;
  bool has_chores_ = false;  // for the next reading of the assignments
  bool winds_up_ = false;
};

}  // namespace

void work_shift(const Files& files, const ArmedDevice& armed) {
  const auto processes = runner::open_processes({files.runner_run(), files.runner_logs(), boot_of("/proc")});
  SiteLine site(files);
  const auto last = await_turn(files, site);
  if (!last) ::_exit(0);
  Shift(files, site, *processes, armed, *last).work();
}

}  // namespace clus::node
