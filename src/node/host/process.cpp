#include "node/host/process.hpp"

#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstring>
#include <thread>

#include "node/refusal.hpp"

namespace clus::node {
namespace {

std::vector<char*> words_of(const Command& command) {
  std::vector<char*> words;
  for (const std::string& word : command) words.push_back(const_cast<char*>(word.c_str()));
  words.push_back(nullptr);
  return words;
}

void close_other_files() noexcept {
  if (::syscall(SYS_close_range, 3U, ~0U, 0U) == 0) return;
  for (int file = 3; file < 65'536; ++file) ::close(file);  // Linux before 5.9
}

}  // namespace

pid_t spawn(const Command& command, int output, Lifetime lifetime) {
  const std::vector<char*> words = words_of(command);
  const pid_t parent = ::getpid(), child = ::fork();
  if (child < 0) throw Refusal(command.front() + " cannot be started: " + std::strerror(errno) + ".");
  if (child > 0) return child;

  ::setsid();  // Ctrl+C is for this process, which ends its children in order
  if (lifetime == Lifetime::EndsWithThisThread && (::prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || ::getppid() != parent))
    ::_exit(127);
  if (lifetime == Lifetime::Detached && ::chdir("/") != 0) ::_exit(127);
  const int nothing = ::open("/dev/null", O_RDWR);
  ::dup2(nothing, STDIN_FILENO);
  for (const int stream : {STDOUT_FILENO, STDERR_FILENO}) ::dup2(output < 0 ? nothing : output, stream);
  close_other_files();
  sigset_t none;
  ::sigemptyset(&none);
  ::sigprocmask(SIG_SETMASK, &none, nullptr);
  ::execvp(words.front(), words.data());
  ::_exit(127);
}

bool succeeds(const Command& command, int output) {
  int status = 0;
  return ::waitpid(spawn(command, output, Lifetime::EndsWithThisThread), &status, 0) > 0 && status == 0;
}

void become(const Command& command) {
  ::execvp(command.front().c_str(), words_of(command).data());
  throw Refusal(command.front() + " cannot be started: " + std::strerror(errno) + ".");
}

bool soon(std::chrono::milliseconds limit, const std::function<bool()>& condition) {
  using namespace std::chrono;
  for (const auto last = steady_clock::now() + limit; !condition(); std::this_thread::sleep_for(50ms)) {
    if (steady_clock::now() >= last) return false;
  }
  return true;
}

}  // namespace clus::node
