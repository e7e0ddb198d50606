#include "node/commands/foreground.hpp"

#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <optional>

#include "node/commands/runner_launcher.hpp"
#include "node/host/process.hpp"
#include "node/refusal.hpp"

namespace clus::node {
namespace {

class Children {
 public:
  explicit Children(const Files& files)
      : files_(files),
        daemon_command_(own_command(files, {"run", "--without-runner"})),
        runner_command_(own_command(files, {"runner"})) {}

  bool has_daemon() const { return daemon_ != 0; }
  int daemons_status() const { return WIFEXITED(daemons_end_) ? WEXITSTATUS(daemons_end_) : 1; }

  void start_daemon() { daemon_ = spawn_as_caller(daemon_command_, STDERR_FILENO); }

  void start_runner_if_due() {
    if (!runner_is_due_ || Clock::now() < *runner_is_due_) return;
    runner_is_due_.reset();
    if (!ProcessLock::holder(files_.runner_lock())) runner_ = spawn_as_caller(runner_command_, STDERR_FILENO);
  }

  // Reaps all exited children. Schedules a restart of a failed runner, as its systemd unit would.
  void reap() {
    int status = 0;
    for (pid_t ended = 0; (ended = ::waitpid(-1, &status, WNOHANG)) > 0;) {
      if (ended == daemon_) {
        daemon_ = 0;
        daemons_end_ = status;
      } else if (ended == runner_) {
        runner_ = 0;
        if (status != 0) runner_is_due_ = Clock::now() + std::chrono::seconds(1);
      }
    }
  }

  // Stops the resource runner. Signals the child process directly too, because a new runner cannot yet be found by its
  // lock file.
  void end_runner() {
    if (runner_ != 0) ::kill(runner_, SIGTERM);
    signal_runner_to_end(files_);
  }

  void end_daemon() {
    for (const int signal : {SIGTERM, SIGKILL}) {
      if (has_daemon()) ::kill(daemon_, signal);
      soon(std::chrono::seconds(10), [&] {
        reap();
        return !has_daemon();
      });
    }
  }

 private:
  using Clock = std::chrono::steady_clock;

  const Files files_;
  const Command daemon_command_, runner_command_;
  pid_t daemon_ = 0, runner_ = 0;
  int daemons_end_ = 0;
  std::optional<Clock::time_point> runner_is_due_ = Clock::now();
};

}  // namespace

int run_daemon_and_runner(const Files& files) {
  constexpr char kRunsAlready[] = "The daemon is already running on this machine.";
  if (ProcessLock::holder(files.daemon_lock())) throw Refusal(kRunsAlready);
  if (!exists(files.runner_run())) make_folder(files.runner_run(), 0755);
  sigset_t awaited;
  ::sigemptyset(&awaited);
  for (const int signal : {SIGTERM, SIGINT, SIGHUP, SIGCHLD}) ::sigaddset(&awaited, signal);
  ::pthread_sigmask(SIG_BLOCK, &awaited, nullptr);
  const ProcessLock lock(files.foreground_lock(), kRunsAlready);

  Children children(files);
  children.start_daemon();
  const timespec second{1, 0};
  for (int signal = 0; children.has_daemon() && signal != SIGTERM && signal != SIGINT; children.reap()) {
    children.start_runner_if_due();
    signal = ::sigtimedwait(&awaited, nullptr, &second);
    if (signal != SIGHUP) continue;
    children.end_daemon();
    children.start_daemon();
  }
  children.end_runner();
  children.end_daemon();
  return children.daemons_status();
}

}  // namespace clus::node
