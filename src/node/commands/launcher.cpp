#include "node/commands/launcher.hpp"

#include <sys/wait.h>
#include <unistd.h>

#include <csignal>

#include "node/host/last_words.hpp"
#include "node/host/process.hpp"
#include "node/host/settings.hpp"
#include "node/host/system_user.hpp"
#include "node/refusal.hpp"
#include "node/site/etcd_admin.hpp"
#include "node/site/status.hpp"

namespace clus::node {
namespace {

constexpr char kDaemonUnit[] = "clusnode.service", kMemberUnit[] = "clusapi-etcd.service";
constexpr std::chrono::seconds kStart{30}, kStop{10};

bool has_units(const Files& files) {
  return files.root == Files().root && exists(Path("/run/systemd/system")) &&
         succeeds_as_caller({"systemctl", "cat", kDaemonUnit}, -1);
}

bool systemd_does(const std::string& verb, int output) {
  return succeeds_as_caller({"systemctl", "--quiet", verb, kDaemonUnit, kMemberUnit}, output);
}

void tell_systemd(const std::string& verb) {
  if (!systemd_does(verb, STDERR_FILENO)) throw Refusal("systemd cannot " + verb + " " + kDaemonUnit + ".");
}

std::optional<Report> own_report(const Files& files) {
  try {
    return ask_json({.socket = files.socket()}, kReportTarget).get<Report>();
  } catch (const Refusal&) {
    return std::nullopt;
  }
}

}  // namespace

void start_daemon(const Files& files) {
  load_settings(files);
  if (ProcessLock::holder(files.daemon_lock())) {  // a machine that has got a vote needs its member, too
    if (has_units(files) && succeeds_as_caller({"systemctl", "--quiet", "is-active", kDaemonUnit}, -1))
      tell_systemd("start");
    return;
  }
  prepare_machine(files);
  const std::string logged = log_text(files);
  const bool by_systemd = has_units(files);
  if (by_systemd) {
    tell_systemd("enable");
    if (systemd_does("start", -1) && soon(kStart, [&] { return own_report(files).has_value(); })) return;
  } else {
    const pid_t child =
        spawn({read_symlink(Path("/proc/self/exe")), "run", "--root", files.root}, -1, Lifetime::Detached);
    soon(kStart, [&] { return own_report(files) || ::waitpid(child, nullptr, WNOHANG) != 0; });
  }
  if (own_report(files)) return;
  const std::string error = new_error(files, logged);
  if (!error.empty()) throw Refusal("The daemon does not start. " + error);
  throw Refusal(std::string("The daemon does not start. This says why: ") +
                (by_systemd ? "journalctl -u clusnode -u clusapi-etcd" : "clusnode run"));
}

bool await_service(const Files& files) {
  return soon(kStart, [&] { return own_report(files).value_or(Report{}).is_alive; });
}

void stop_daemon(const Files& files) {
  if (has_units(files)) tell_systemd("stop");
  for (const int signal : {SIGTERM, SIGKILL}) {
    const auto daemon = ProcessLock::holder(files.daemon_lock());
    if (!daemon) return;
    if (*daemon <= 0) throw Refusal("The daemon runs in another container. Stop it there.");
    ::kill(*daemon, signal);
    soon(kStop, [&] { return !ProcessLock::holder(files.daemon_lock()); });
  }
}

void retire_daemon(const Files& files) {
  if (has_units(files)) tell_systemd("disable");
  stop_daemon(files);
}

}  // namespace clus::node
