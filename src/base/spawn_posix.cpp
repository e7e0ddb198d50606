#include <fcntl.h>
#include <spawn.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cstdint>
#include <tuple>

#include "base/descriptor.hpp"
#include "base/spawn.hpp"

namespace clus {
namespace {

using Leads = SpawnOptions::Leads;

constexpr int kStreamCount = 3, kReportFile = 3;

// Everything that the child needs, prepared beforehand because it must not allocate after fork().
struct Launch {
  const SpawnOptions& options;
  char* const* arguments;
  char* const* environment;
  std::array<Descriptor, kStreamCount> streams{};  // the child inherits each stream that has no descriptor here
};

std::vector<char*> pointers_to(const std::vector<std::string>& texts) {
  std::vector<char*> pointers;
  pointers.reserve(texts.size() + 1);
  for (const std::string& text : texts) pointers.push_back(const_cast<char*>(text.c_str()));
  pointers.push_back(nullptr);
  return pointers;
}

Spawned no_process() { return {0, {SpawnFailure::kProcess, errno}}; }

// Duplicates `file`, or opens /dev/null for kNullDevice, as a descriptor above 3, because the child overwrites 0 to 3.
Descriptor set_aside(int file) {
  const Descriptor null(file == SpawnOptions::kNullDevice ? ::open("/dev/null", O_RDWR | O_CLOEXEC) : -1);
  return Descriptor(::fcntl(null ? *null : file, F_DUPFD_CLOEXEC, kReportFile + 1));
}

Spawned spawn_without_fork(const Launch& launch) {
  const SpawnOptions& options = launch.options;
  posix_spawn_file_actions_t files;
  ::posix_spawn_file_actions_init(&files);
  for (int target = 0; const Descriptor& stream : launch.streams) {
    if (stream) ::posix_spawn_file_actions_adddup2(&files, *stream, target);
    ++target;
  }
  sigset_t none, all;
  ::sigemptyset(&none);
  ::sigfillset(&all);
  posix_spawnattr_t how;
  ::posix_spawnattr_init(&how);
  ::posix_spawnattr_setsigmask(&how, options.signal_mask ? &*options.signal_mask : &none);
  ::posix_spawnattr_setsigdefault(&how, options.signal_mask ? &none : &all);
  int flags = POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF;
  if (options.leads == Leads::Group) flags |= POSIX_SPAWN_SETPGROUP;
  if (options.leads == Leads::Session) flags |= POSIX_SPAWN_SETSID;
  ::posix_spawnattr_setflags(&how, static_cast<short>(flags));
  pid_t id = 0;
  const int code = ::posix_spawn(&id, launch.arguments[0], &files, &how, launch.arguments, launch.environment);
  ::posix_spawnattr_destroy(&how);
  ::posix_spawn_file_actions_destroy(&files);
  return code == 0 ? Spawned{id} : Spawned{0, {SpawnFailure::kProgram, code}};
}

void set_signals(const std::optional<sigset_t>& mask) {
  // Reset all signals to SIG_DFL (a zeroed kernel sigaction), unless a mask is given. Use the raw system call, because
  // sigaction() refuses the signals that the C library reserves.
  const std::array<std::uint64_t, 8> by_default{};
  for (int number = 1; !mask && number < NSIG; ++number)
    ::syscall(SYS_rt_sigaction, number, by_default.data(), nullptr, NSIG / 8);
  sigset_t none;
  ::sigemptyset(&none);
  ::sigprocmask(SIG_SETMASK, mask ? &*mask : &none, nullptr);
}

bool close_all_but(int& report) {
  if (::dup3(report, kReportFile, O_CLOEXEC) < 0) return false;
  report = kReportFile;
  if (::syscall(SYS_close_range, kReportFile + 1, ~0U, 0) == 0) return true;
  for (int file = kReportFile + 1; file < 65'536; ++file) ::close(file);  // Linux before 5.9 lacks close_range
  return true;
}

// Sets up the forked child and executes the program. Returns only on failure, with the step that failed. Descriptors
// are closed before `prepare`, which may hang. The parent-death signal is set after `prepare`, because a change of user
// clears it.
int become_program(const Launch& launch, pid_t parent, int& report) {
  const SpawnOptions& options = launch.options;
  if (options.leads == Leads::Group) ::setpgid(0, 0);
  if (options.leads == Leads::Session) ::setsid();
  if (options.control_group >= 0 && ::write(options.control_group, "0", 1) != 1) return SpawnFailure::kControlGroup;
  for (int target = 0; const Descriptor& stream : launch.streams) {
    if (stream && ::dup2(*stream, target) < 0) return SpawnFailure::kProcess;
    ++target;
  }
  if (!options.inherits_files && !close_all_but(report)) return SpawnFailure::kProcess;
  set_signals(options.signal_mask);
  if (const int step = options.prepare ? options.prepare() : 0) return step;
  if (options.ends_with_thread && (::prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || ::getppid() != parent))
    return SpawnFailure::kProcess;
  (options.searches_path ? ::execvpe : ::execve)(launch.arguments[0], launch.arguments, launch.environment);
  return SpawnFailure::kProgram;
}

Spawned fork_program(const Launch& launch, int pipe_end) {
  const Descriptor copy = set_aside(pipe_end);
  const pid_t parent = ::getpid(), child = copy ? ::fork() : -1;
  if (child != 0) return child < 0 ? no_process() : Spawned{child};
  int report = *copy;
  const SpawnFailure failure{become_program(launch, parent, report), errno};
  std::ignore = ::write(report, &failure, sizeof failure);
  ::_exit(127);
}

Spawned fork_and_await_program(const Launch& launch) {
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) return no_process();
  const Descriptor reader(ends[0]);
  const Spawned child = fork_program(launch, *Descriptor(ends[1]));
  SpawnFailure failure;
  if (child.id == 0 || TEMP_FAILURE_RETRY(::read(*reader, &failure, sizeof failure)) <= 0) return child;
  TEMP_FAILURE_RETRY(::waitpid(child.id, nullptr, 0));
  return {0, failure};
}

}  // namespace

Spawned spawn_program(const std::vector<std::string>& arguments, const SpawnOptions& options) {
  if (arguments.empty()) return {0, {SpawnFailure::kProgram, ENOENT}};
  const std::vector<char*> words = pointers_to(arguments);
  const std::vector<char*> variables = options.environment ? pointers_to(*options.environment) : std::vector<char*>();
  Launch launch{options, words.data(), options.environment ? variables.data() : environ};
  for (std::size_t i = 0; i < launch.streams.size(); ++i) {
    if (options.streams[i] == SpawnOptions::kInherited) continue;
    launch.streams[i] = set_aside(options.streams[i]);
    if (!launch.streams[i]) return no_process();
  }
  if (options.report >= 0) return fork_program(launch, options.report);
  const bool needs_fork = options.searches_path || !options.inherits_files || options.ends_with_thread ||
                          options.control_group >= 0 || options.prepare;
  return needs_fork ? fork_and_await_program(launch) : spawn_without_fork(launch);
}

}  // namespace clus
