#pragma once
// Starts a child process on Linux. Thread-safe. The caller keeps the descriptors that it passes, and must reap the
// child.
#include <sys/types.h>

#include <array>
#include <csignal>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace clus {

struct SpawnOptions {
  static constexpr int kNullDevice = -1, kInherited = -2;
  enum class Leads { Nothing, Group, Session };

  bool searches_path = false;                                      // search PATH for the program, as a shell does
  std::optional<std::vector<std::string>> environment{};           // nullopt inherits this process's environment
  std::array<int, 3> streams{kInherited, kInherited, kInherited};  // the child's stdin, stdout and stderr
  bool inherits_files = false;  // the child also inherits other descriptors without FD_CLOEXEC
  Leads leads = Leads::Nothing;
  bool ends_with_thread = false;  // the kernel kills the child when the calling thread exits
  int control_group = -1;         // open cgroup.procs file of the cgroup that the child joins; -1 for none

  // The child's signal mask. If it is set, signals that this process ignores stay ignored. Otherwise the child has no
  // signal blocked or ignored.
  std::optional<sigset_t> signal_mask{};

  // Runs in the child just before exec, and may only make system calls. Returns 0, or on failure sets errno and returns
  // a positive number for SpawnFailure::step.
  std::function<int()> prepare{};

  // Optional write end of a pipe for reporting a failed start. If set, spawn_program() does not wait for the exec.
  // Instead, the child writes a SpawnFailure to the pipe on failure, and a successful exec closes the pipe.
  int report = -1;
};

struct SpawnFailure {
  static constexpr int kProcess = -1, kControlGroup = -2, kProgram = -3;
  int step = 0;  // the step that failed: one of the constants above, or the result of SpawnOptions::prepare
  int code = 0;  // errno of the failed step
};

struct Spawned {
  pid_t id = 0;  // 0 if the spawn failed; no child is left to reap then
  SpawnFailure failure{};
};

// Starts the program `arguments[0]` as a child process. Uses posix_spawn() if `inherits_files` is set and the only
// other options are `environment`, `streams`, `leads` and `signal_mask`; otherwise uses fork(). Library code must keep
// to those options, so that the application's fork handlers do not run.
Spawned spawn_program(const std::vector<std::string>& arguments, const SpawnOptions& options);

}  // namespace clus
