#include "runner/processes/action_recorder.hpp"

#include <sys/prctl.h>
#include <sys/wait.h>

#include <tuple>

#include "runner/processes/posix.hpp"

namespace clus::runner::processes {
namespace {

using Steady = std::chrono::steady_clock;

constexpr int kRecordersFile = STDIN_FILENO;
constexpr int kLastOpenFile = 3;  // the highest open descriptor: spawn_program() leaves only 0 to 2 and its report pipe

// Returns whether the runner, the recorder's parent, has ended. In a PID namespace the parent's ID is 0, and the
// recorder dies with the runner.
bool is_orphan(pid_t runner) { return ::getppid() != runner && ::getppid() != 0; }

int await_action(pid_t action, pid_t runner, Steady::time_point deadline) {
  sigset_t ended;
  ::sigemptyset(&ended);
  ::sigaddset(&ended, SIGCHLD);
  const timespec pause{0, 200'000'000};
  int status = SIGKILL;
  while (::waitpid(action, &status, WNOHANG) == 0) {
    if (Steady::now() >= deadline && is_orphan(runner)) {
      ::kill(-action, SIGKILL);  // in case the action has made its own process group
      ::kill(0, SIGKILL);
    }
    ::sigtimedwait(&ended, nullptr, &pause);
  }
  return status;
}

// Kills the recorder process with `signal`, but without a core dump, which would contain the runner's secrets.
[[noreturn]] void die_of(int signal) {
  ::prctl(PR_SET_DUMPABLE, 0);
  sigset_t fatal;
  ::sigemptyset(&fatal);
  ::sigaddset(&fatal, signal);
  ::sigprocmask(SIG_UNBLOCK, &fatal, nullptr);
  ::kill(::getpid(), signal);
  ::_exit(128 + signal);
}

bool replace_input_by_null_device() {
  const Descriptor null(::open("/dev/null", O_RDONLY));
  return null && ::dup2(*null, STDIN_FILENO) >= 0;
}

}  // namespace

Command recorded(Command action, const Recording& recording, Millis timeout_ms) {
  action.input = *recording.file;
  action.prepare = [before = recording.before, after = recording.after, runner = ::getpid(),
                    deadline = Steady::now() + std::chrono::milliseconds(timeout_ms)] {
    sigset_t all, usual;
    ::sigfillset(&all);
    ::sigprocmask(SIG_SETMASK, &all, &usual);  // block signals: an agent may signal its whole process group
    const pid_t child = !before || before(kRecordersFile) ? ::fork() : -1;
    if (child < 0) return false;
    if (child == 0) return ::sigprocmask(SIG_SETMASK, &usual, nullptr) == 0 && replace_input_by_null_device();

    ::prctl(PR_SET_NAME, "clusapi-action");
    std::ignore = ::chdir("/");
    for (int file = kRecordersFile + 1; file <= kLastOpenFile; ++file) ::close(file);
    const int status = await_action(child, runner, deadline);
    if (WIFSIGNALED(status)) die_of(WTERMSIG(status));
    if (after) after(kRecordersFile, WEXITSTATUS(status));
    ::_exit(WEXITSTATUS(status));
  };
  return action;
}

}  // namespace clus::runner::processes
