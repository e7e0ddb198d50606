#include "node/commands/runner_launcher.hpp"

#include <sys/wait.h>

#include <csignal>

#include "model/ground/keys.hpp"
#include "model/state/nodes/shifts.hpp"
#include "node/commands/site_state.hpp"
#include "node/commands/steps.hpp"
#include "node/host/last_words.hpp"
#include "node/host/units.hpp"

namespace clus::node {
namespace {

// Timeouts for starting and stopping the runner. The second equals TimeoutStopSec of its systemd unit.
constexpr std::chrono::seconds kRunnersStart{30}, kRunnersStop{600};
// Timeout for a new runner to get its lease; the old lease may have to expire first.
constexpr std::chrono::seconds kShiftsOpening{120};

bool runner_runs(const Files& files) { return ProcessLock::holder(files.runner_lock()).has_value(); }

// Reads the lease of this machine's resource runner, from the local replica if possible, as local clients do.
class OwnShift {
 public:
  OwnShift(const Files& files, const Settings& settings)
      : key_(model::keys::shift(settings.self.name)),
        interfaces_key_(model::keys::interfaces(settings.self.name)),
        site_(open_site(files, settings)),
        copy_(open_copy(files, site_)) {}

  std::string open_id() const {  // returns the ID of the active lease, or an empty string
    const auto found = read(key_);
    const auto shift = found && !found->kvs.empty() ? model::decode_shift(found->kvs.front().value) : std::nullopt;
    return shift && shift->takes_orders() ? shift->id : "";
  }

  // Returns whether this machine's network interfaces are published, which it needs to join a real cluster.
  bool has_interfaces() const {
    const auto found = read(interfaces_key_);
    return found && !found->kvs.empty();
  }

 private:
  Result<store::RangeResult> read(const std::string& key) const {
    return (copy_ ? *copy_ : *site_).range({.key = key});
  }

  const std::string key_, interfaces_key_;
  const std::shared_ptr<store::Store> site_;
  const std::unique_ptr<store::Store> copy_;
};

void launch_runner(const Files& files, bool by_systemd) {
  if (by_systemd) {
    tell_systemd("start", {kRunnerUnit, "--no-block"});
    soon(kRunnersStart, [&] { return runner_runs(files); });
    return;
  }
  if (has_unit(files, kDaemonUnit))
    say(std::string("systemd has no ") + kRunnerUnit + ", so the runner will not start with the machine. Install it.");
  const pid_t child = spawn(own_command(files, {"runner"}), -1, Lifetime::Detached);
  soon(kRunnersStart, [&] { return runner_runs(files) || ::waitpid(child, nullptr, WNOHANG) != 0; });
}

void tell_of_stop() { say("The runner stops the resources of this machine."); }

}  // namespace

void start_runner(const Files& files, bool has_majority) {
  if (!exists(files.permissions())) return;
  std::optional<OwnShift> shift;
  if (has_majority) shift.emplace(files, load_settings(files));
  const bool by_systemd = has_unit(files, kRunnerUnit);
  if (by_systemd && !systemd_does({"is-enabled", kRunnerUnit}, -1)) tell_systemd("enable", {kRunnerUnit});
  const std::string logged = log_text(files.runner_log());
  std::string left_open;  // the ID of a lease that a killed runner left open
  if (!runner_runs(files)) {
    if (shift) left_open = shift->open_id();
    launch_runner(files, by_systemd);
  }
  const auto is_ready = [&] {
    if (!shift) return true;
    const std::string id = shift->open_id();
    return !id.empty() && id != left_open && shift->has_interfaces();
  };
  const bool has_come_to_an_end = soon(kShiftsOpening, [&] { return !runner_runs(files) || is_ready(); });
  if (has_come_to_an_end && runner_runs(files)) return;
  const std::string what =
      has_come_to_an_end ? "The runner failed to start. " : "The runner is running, but is not ready. ";
  if (const std::string error = new_error(files.runner_log(), logged); !error.empty()) throw Refusal(what + error);
  const std::string otherwise = by_systemd ? "journalctl -u clusapi-runner" : "clusnode runner";
  throw Refusal(what + "For details, " +
                (has_come_to_an_end ? "run: " + otherwise : "see " + files.runner_log().string()));
}

void signal_runner_to_end(const Files& files) {
  for (const int signal : {SIGTERM, SIGKILL}) {
    const auto runner = ProcessLock::holder(files.runner_lock());
    if (!runner) return;
    if (*runner <= 0) throw Refusal("The runner runs in another container. Stop it there.");
    if (signal == SIGTERM) tell_of_stop();
    if (::kill(*runner, signal) != 0 && errno == EPERM) throw Refusal("Only root can stop the runner.");
    ::kill(*runner, SIGCONT);
    soon(signal == SIGTERM ? kRunnersStop : kRunnersStart,
         [&] { return ProcessLock::holder(files.runner_lock()) != runner; });
  }
}

void stop_runner(const Files& files) {
  const bool runs = runner_runs(files);
  if ((runs || exists(files.permissions())) && has_unit(files, kRunnerUnit)) {
    if (runs) tell_of_stop();
    tell_systemd("stop", {kRunnerUnit});
  }
  signal_runner_to_end(files);
  if (std::error_code no_folder; !is_empty(files.stop_list(), no_folder) && !no_folder)
    say("A resource that requires fencing has not stopped, and may still run. See " + files.runner_log().string() +
        ".");
}

void retire_runner(const Files& files) {
  if (has_unit(files, kRunnerUnit) && systemd_does({"is-enabled", kRunnerUnit}, -1))
    tell_systemd("disable", {kRunnerUnit});
  stop_runner(files);
}

}  // namespace clus::node
