#include <fcntl.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>

#include "base/cause.hpp"
#include "base/spawn.hpp"
#include "base/text.hpp"
#include "host/process.hpp"

namespace clus::host {
namespace {

// A child process that leads its own process group. The child is not reaped before kill(), so its PID cannot be reused.
class ChildProcess final : public Process {
 public:
  explicit ChildProcess(pid_t id) : id_(id) {}
  std::int64_t id() const override { return id_; }

  std::optional<std::string> ending() override {
    if (is_reaped_) return "by a kill";
    siginfo_t how{};
    if (waitid(P_PID, static_cast<id_t>(id_), &how, WEXITED | WNOHANG | WNOWAIT) != 0) {
      is_reaped_ = true;  // the kernel reaps children itself if SIGCHLD is ignored
      return "in an unknown way";
    }
    if (how.si_pid == 0) return std::nullopt;
    if (how.si_code == CLD_EXITED) return "with status " + std::to_string(how.si_status);
    return "by signal " + std::to_string(how.si_status) + " (" + strsignal(how.si_status) + ")";
  }

  void kill() override {
    if (is_reaped_) return;
    ::kill(-id_, SIGKILL);
    ::kill(id_, SIGKILL);  // the DLL may have moved the host to another process group
    while (waitpid(id_, nullptr, 0) < 0 && errno == EINTR) continue;
    is_reaped_ = true;
  }

 private:
  const pid_t id_;
  bool is_reaped_ = false;
};

}  // namespace

Result<std::unique_ptr<Process>> start_process(const std::string& program, std::intptr_t channel) {
  // Pass on standard error only if descriptor 2 is open and inheritable. With FD_CLOEXEC, the descriptor is a private
  // file of this process.
  const int output = fcntl(STDERR_FILENO, F_GETFD) == 0 ? STDERR_FILENO : SpawnOptions::kNullDevice;
  const auto [id, failure] =
      spawn_program({program, "--channel", "0"}, {.streams = {static_cast<int>(channel), output, output},
                                                  .inherits_files = true,
                                                  .leads = SpawnOptions::Leads::Session});
  if (const int error = failure.code; id == 0)
    return cause::keep(error == ENOENT ? Error::FileNotFound : Error::GenFailure,
                       "The resource host " + printable(program) + " cannot be started: " + std::strerror(error) + ".");
  return std::unique_ptr<Process>(std::make_unique<ChildProcess>(id));
}

}  // namespace clus::host
