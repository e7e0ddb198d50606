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
  int control_group = -1;         // descriptor of the cgroup.procs file that the child joins

  // The child's signal mask. If it is set, signals that this process ignores stay ignored. Otherwise the child has no
  // signal blocked or ignored.
  std::optional<sigset_t> signal_mask{};

  // Runs in the child just before exec, and may only make system calls. Returns 0, or on failure sets errno and returns
  // a positive number for SpawnFailure::step.
  std::function<int()> prepare{};

  // The write end of a pipe. If it is set, spawn_program() returns without waiting for the exec. The child writes a
  // SpawnFailure to the pipe and exits, or a successful exec closes the pipe.
  int report = -1;
};

struct SpawnFailure {
  static constexpr int kProcess = -1, kControlGroup = -2, kProgram = -3;
  int step = 0;  // kProcess, kControlGroup, kProgram, or the result of SpawnOptions::prepare
  int code = 0;  // errno of the failed step
};

struct Spawned {
  pid_t id = 0;  // 0 if the spawn failed; no child is left to reap then
  SpawnFailure failure{};
};

// Starts the program `arguments[0]`. A library must not fork its host process or run that process's fork handlers. This
// call avoids both if `inherits_files` is set, and the only other options are `environment`, `streams`, `leads` and
// `signal_mask`.
Spawned spawn_program(const std::vector<std::string>& arguments, const SpawnOptions& options);

}  // namespace clus
