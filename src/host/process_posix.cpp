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
      is_reaped_ = true;  // no such child: the kernel has reaped it, because SIGCHLD is ignored
      return "in an unknown way";
    }
    if (how.si_pid == 0) return std::nullopt;
    if (how.si_code == CLD_EXITED) return "with status " + std::to_string(how.si_status);
    return "by signal " + std::to_string(how.si_status) + " (" + strsignal(how.si_status) + ")";
  }

  void kill() override {
    if (is_reaped_) return;
    ::kill(-id_, SIGKILL);
    ::kill(id_, SIGKILL);  // also kill the process itself, in case the DLL moved it to another process group
    while (waitpid(id_, nullptr, 0) < 0 && errno == EINTR) continue;
    is_reaped_ = true;
  }

 private:
  const pid_t id_;
  bool is_reaped_ = false;
};

}  // namespace

Result<std::unique_ptr<Process>> start_process(const std::string& program, std::intptr_t channel) {
  // Send the child's output to our standard error, or else to /dev/null. If descriptor 2 has FD_CLOEXEC, the
  // application has reused it for a private file.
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
