#include "node/host/process.hpp"

#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <thread>

#include "base/descriptor.hpp"
#include "node/host/system_user.hpp"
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

bool has_terminal() noexcept { return Descriptor(::open("/dev/tty", O_RDONLY | O_NONBLOCK)) || errno != ENXIO; }

// Looks past `env` with its options and variables.
const std::string& program_of(const Command& command) {
  if (command.front() != "env") return command.front();
  const auto found = std::find_if(command.begin() + 1, command.end(), [](const std::string& word) {
    return word.starts_with('/') || (!word.starts_with('-') && word.find('=') == std::string::npos);
  });
  return found == command.end() ? command.front() : *found;
}

bool is_out_of_reach(const std::string& program) noexcept {
  return program.starts_with('/') && ::access(program.c_str(), X_OK) != 0 && errno == EACCES;
}

[[noreturn]] void refuse_out_of_reach(const std::string& program, uid_t user) {
  throw Refusal(
      "The user " + name_of_user(user) + " may not run " + program +
      ": the file or a folder above it is not accessible to that user. Put it where all users can run it, such as " +
      "/usr/local/bin. Name it with --etcd, or as \"etcd\" in machine.json of a machine that has joined.");
}

std::optional<SystemUser> user_for_programs() {
  if (::geteuid() != 0 || !has_opened_system_users_file()) return std::nullopt;
  const SystemUser user = make_system_user();
  hand_over(Files().data(), user.id, user.group);
  return user;
}

// What a child tells its parent before it gives up: an errno of enter(), or this.
constexpr int kOutOfReach = -1;

// Runs in the child, and closes `report`.
void enter_or_report(const std::optional<SystemUser>& user, const std::string& program, int report) noexcept {
  const int failure = user && !enter(*user) ? errno : is_out_of_reach(program) ? kOutOfReach : 0;
  if (failure != 0) ::_exit(::write(report, &failure, sizeof failure) < 0 ? 126 : 127);
  ::close(report);
}

void await_entry(pid_t child, const std::optional<SystemUser>& user, const std::string& program, int report) {
  int failure = 0;
  if (TEMP_FAILURE_RETRY(::read(report, &failure, sizeof failure)) <= 0) return;
  ::waitpid(child, nullptr, 0);
  if (failure == kOutOfReach) refuse_out_of_reach(program, user ? user->id : ::geteuid());
  refuse_entry(failure);
}

pid_t spawn_as(const std::optional<SystemUser>& user, const Command& command, int output, Lifetime lifetime) {
  const std::vector<char*> words = words_of(command);
  const std::string& program = program_of(command);
  int ends[2] = {-1, -1};
  const pid_t parent = ::getpid(), child = ::pipe2(ends, O_CLOEXEC) == 0 ? ::fork() : -1;
  const Descriptor report(ends[0]);
  if (child != 0) {
    const int code = errno;
    if (ends[1] >= 0) ::close(ends[1]);
    if (child < 0) throw Refusal(program + " cannot be started: " + std::strerror(code) + ".");
    await_entry(child, user, program, *report);
    return child;
  }

  // Ctrl+C is for this process, which ends its children in order.
  if (lifetime == Lifetime::PartOfThisService && !has_terminal())
    ::setpgid(0, 0);
  else
    ::setsid();
  enter_or_report(user, program, ends[1]);
  if (lifetime != Lifetime::Detached && (::prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || ::getppid() != parent))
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

bool ends_well(pid_t child) {
  int status = 0;
  return ::waitpid(child, &status, 0) > 0 && status == 0;
}

}  // namespace

pid_t spawn(const Command& command, int output, Lifetime lifetime) {
  return spawn_as(lifetime == Lifetime::Detached ? std::nullopt : user_for_programs(), command, output, lifetime);
}

bool succeeds(const Command& command, int output) {
  return ends_well(spawn(command, output, Lifetime::EndsWithThisThread));
}

bool succeeds_as_caller(const Command& command, int output) { return ends_well(spawn_as_caller(command, output)); }

Command own_command(const Files& files, Command arguments) {
  arguments.insert(arguments.begin(), read_symlink(Path("/proc/self/exe")));
  arguments.insert(arguments.end(), {"--root", files.root});
  return arguments;
}

pid_t spawn_as_caller(const Command& command, int output) {
  return spawn_as(std::nullopt, command, output, Lifetime::EndsWithThisThread);
}

void require_reach(const std::string& program) {
  if (is_out_of_reach(program)) refuse_out_of_reach(program, ::geteuid());
}

bool soon(std::chrono::milliseconds limit, const std::function<bool()>& condition) {
  using namespace std::chrono;
  for (const auto last = steady_clock::now() + limit; !condition(); std::this_thread::sleep_for(50ms)) {
    if (steady_clock::now() >= last) return false;
  }
  return true;
}

}  // namespace clus::node
