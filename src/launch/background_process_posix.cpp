#include <fcntl.h>
#include <sys/wait.h>

#include "base/descriptor.hpp"
#include "base/spawn.hpp"
#include "launch/background_process.hpp"

namespace clus::launch {
namespace {

class PosixProcess final : public BackgroundProcess {
 public:
  explicit PosixProcess(pid_t id) : id_(id) {}

  std::optional<std::uint32_t> poll() override {
    constexpr int kSignalBase = 128, kUnknown = 255;
    int status = 0;
    const pid_t ended = waitpid(id_, &status, WNOHANG);
    if (ended == 0) return std::nullopt;
    if (ended < 0) return kUnknown;  // already reaped: the test ignores SIGCHLD or has called wait()
    return WIFSIGNALED(status) ? kSignalBase + WTERMSIG(status) : WEXITSTATUS(status);
  }

  void kill() override { ::kill(id_, SIGKILL); }

 private:
  const pid_t id_;
};

}  // namespace

std::unique_ptr<BackgroundProcess> start_in_background(const std::vector<std::string>& words,
                                                       const std::filesystem::path& output, std::error_code& error) {
  const Descriptor file(open(output.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_APPEND | O_CLOEXEC, 0600));
  const Spawned child =
      file ? spawn_program(words, {.streams = {SpawnOptions::kNullDevice, *file, *file}, .inherits_files = true})
           : Spawned{0, {0, errno}};
  error.assign(child.failure.code, std::generic_category());
  return child.id != 0 ? std::make_unique<PosixProcess>(child.id) : nullptr;
}

}  // namespace clus::launch
