#include "node/commands/launcher.hpp"

#include <sys/wait.h>
#include <unistd.h>

#include <csignal>

#include "node/commands/listed_units.hpp"
#include "node/commands/runner_launcher.hpp"
#include "node/host/last_words.hpp"
#include "node/host/process.hpp"
#include "node/host/settings.hpp"
#include "node/host/system_user.hpp"
#include "node/host/units.hpp"
#include "node/refusal.hpp"
#include "node/site/etcd_admin.hpp"
#include "node/site/status.hpp"

namespace clus::node {
namespace {

constexpr std::chrono::seconds kStart{30}, kStop{10};

bool has_units(const Files& files) { return has_unit(files, kDaemonUnit); }

void tell_both_units(const std::string& verb) { tell_systemd(verb, {kDaemonUnit, kMemberUnit}); }

std::optional<Report> own_report(const Files& files) {
  try {
    return ask_json({.socket = files.socket()}, kReportTarget).get<Report>();
  } catch (const Refusal&) {
    return std::nullopt;
  }
}

void signal_daemon_to_end(const Files& files) {
  for (const int signal : {SIGTERM, SIGKILL}) {
    const auto daemon = ProcessLock::holder(files.daemon_lock());
    if (!daemon) return;
    if (*daemon <= 0) throw Refusal("The daemon runs in another container. Stop it there.");
    ::kill(*daemon, signal);
    soon(kStop, [&] { return !ProcessLock::holder(files.daemon_lock()); });
  }
}

// Restarts the daemon by sending SIGHUP to its parent, the foreground "clusnode run". Killing the daemon directly would
// make the parent stop all resources.
void restart_in_foreground(const Files& files, pid_t parent) {
  if (parent <= 0) throw Refusal("The daemon runs in another container. Restart it there.");
  const auto before = ProcessLock::holder(files.daemon_lock());
  ::kill(parent, SIGHUP);
  if (!soon(2 * kStop + kStart,
            [&] { return ProcessLock::holder(files.daemon_lock()) != before && own_report(files); }))
    throw Refusal("The daemon failed to start. " + last_words(files));
}

}  // namespace

void start_daemon(const Files& files) {
  load_settings(files);
  if (ProcessLock::holder(files.daemon_lock())) {  // already running, but etcd's unit may not be, on a new voter
    if (has_units(files) && systemd_does({"is-active", kDaemonUnit}, -1)) tell_both_units("start");
    return;
  }
  prepare_machine(files);
  const std::string logged = log_text(files.log());
  const bool by_systemd = has_units(files);
  if (by_systemd) {
    tell_both_units("enable");
    if (systemd_does({"start", kDaemonUnit, kMemberUnit}, -1) &&
        soon(kStart, [&] { return own_report(files).has_value(); }))
      return;
  } else {
    const pid_t child = spawn(own_command(files, {"run", "--without-runner"}), -1, Lifetime::Detached);
    soon(kStart, [&] { return own_report(files) || ::waitpid(child, nullptr, WNOHANG) != 0; });
  }
  if (own_report(files)) return;
  const std::string error = new_error(files.log(), logged);
  if (!error.empty()) throw Refusal("The daemon failed to start. " + error);
  throw Refusal(std::string("The daemon failed to start. For details, run: ") +
                (by_systemd ? "journalctl -u clusnode -u clusapi-etcd" : "clusnode run"));
}

bool await_service(const Files& files, std::chrono::seconds limit) {
  return soon(limit, [&] { return own_report(files).value_or(Report{}).is_alive; });
}

void await_voters(const Files& files) {
  soon(std::chrono::seconds(10), [&] { return !own_report(files).value_or(Report{}).awaits_voters; });
}

void stop_member_unit(const Files& files) {
  if (has_units(files)) tell_systemd("stop", {kMemberUnit});
}

void restart_daemon(const Files& files) {
  load_settings(files);
  if (const auto parent = ProcessLock::holder(files.foreground_lock())) return restart_in_foreground(files, *parent);
  if (has_units(files)) tell_systemd("stop", {kDaemonUnit});
  signal_daemon_to_end(files);
  start_daemon(files);
}

void stop_daemon(const Files& files) {
  stop_runner(files);
  if (has_units(files)) tell_both_units("stop");
  signal_daemon_to_end(files);
}

void retire_daemon(const Files& files) {
  retire_runner(files);
  if (has_units(files)) tell_both_units("disable");
  stop_daemon(files);
  release_listed_units(files);
}

}  // namespace clus::node
