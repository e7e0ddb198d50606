#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>

#include "base/cause.hpp"
#include "base/text.hpp"
#include "host/process.hpp"

namespace clus::host {
namespace {

// It leads a process group. Until kill() it is not reaped, so that its number means no other process.
class ChildProcess final : public Process {
 public:
  explicit ChildProcess(pid_t id) : id_(id) {}
  std::int64_t id() const override { return id_; }

  std::optional<std::string> ending() override {
    if (is_reaped_) return "by a kill";
    siginfo_t how{};
    if (waitid(P_PID, static_cast<id_t>(id_), &how, WEXITED | WNOHANG | WNOWAIT) != 0) {
      is_reaped_ = true;  // by the system, where SIGCHLD is ignored
      return "in an unknown way";
    }
    if (how.si_pid == 0) return std::nullopt;
    if (how.si_code == CLD_EXITED) return "with status " + std::to_string(how.si_status);
    return "by signal " + std::to_string(how.si_status) + " (" + strsignal(how.si_status) + ")";
  }

  void kill() override {
    if (is_reaped_) return;
    ::kill(-id_, SIGKILL);
    ::kill(id_, SIGKILL);  // a DLL may have moved it to another group
    while (waitpid(id_, nullptr, 0) < 0 && errno == EINTR) continue;
    is_reaped_ = true;
  }

 private:
  const pid_t id_;
  bool is_reaped_ = false;
};

}  // namespace

Result<std::unique_ptr<Process>> start_process(const std::string& program, std::intptr_t channel) {
  posix_spawn_file_actions_t files;
  posix_spawn_file_actions_init(&files);
  posix_spawn_file_actions_adddup2(&files, static_cast<int>(channel), STDIN_FILENO);
  if (fcntl(STDERR_FILENO, F_GETFD) != 0)  // closed, or something private of this process
    posix_spawn_file_actions_addopen(&files, STDERR_FILENO, "/dev/null", O_WRONLY, 0);
  posix_spawn_file_actions_adddup2(&files, STDERR_FILENO, STDOUT_FILENO);

  posix_spawnattr_t how;
  posix_spawnattr_init(&how);
  sigset_t signals;
  sigemptyset(&signals);
  posix_spawnattr_setsigmask(&how, &signals);
  sigfillset(&signals);
  posix_spawnattr_setsigdefault(&how, &signals);
  posix_spawnattr_setflags(&how, POSIX_SPAWN_SETSID | POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF);

  std::string words[] = {program, "--channel", "0"};
  char* const arguments[] = {words[0].data(), words[1].data(), words[2].data(), nullptr};
  pid_t id = 0;
  const int error = posix_spawn(&id, program.c_str(), &files, &how, arguments, environ);
  posix_spawnattr_destroy(&how);
  posix_spawn_file_actions_destroy(&files);
  if (error != 0)
    return cause::keep(error == ENOENT ? Error::FileNotFound : Error::GenFailure,
                       "The resource host " + printable(program) + " cannot be started: " + std::strerror(error) + ".");
  return std::unique_ptr<Process>(std::make_unique<ChildProcess>(id));
}

}  // namespace clus::host
