#pragma once
// Starts a program on Linux. May be used from several threads.
// The caller keeps the descriptors that it passes, and has to reap the child.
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

  bool searches_path = false;                                      // as a shell does
  std::optional<std::vector<std::string>> environment{};           // nothing: that of this process
  std::array<int, 3> streams{kInherited, kInherited, kInherited};  // its input, output and error output
  bool inherits_files = false;                                     // the other ones without FD_CLOEXEC
  Leads leads = Leads::Nothing;
  bool ends_with_thread = false;  // the kernel kills it when the calling thread ends
  int control_group = -1;         // of the file cgroup.procs that it enters

  // With a mask, signals that this process ignores stay ignored. Without one, all have their defaults.
  std::optional<sigset_t> signal_mask{};

  // Runs last in the child, where it may only make system calls. Returns 0, or a positive step that has set errno.
  std::function<int()> prepare{};

  // The writing end of a pipe. With it, spawn_program() does not wait for the child, which writes a SpawnFailure there
  // and exits, or closes it by starting its program.
  int report = -1;
};

struct SpawnFailure {
  static constexpr int kProcess = -1, kControlGroup = -2, kProgram = -3;
  int step = 0;  // one of those, or what `prepare` has returned
  int code = 0;  // errno
};

struct Spawned {
  pid_t id = 0;  // 0: it has failed, and left no process
  SpawnFailure failure{};
};

// The first argument names the program. A library must not copy its process or run its fork handlers. The call does
// neither if `inherits_files` is set, and no other option but `environment`, `streams`, `leads` and `signal_mask`.
Spawned spawn_program(const std::vector<std::string>& arguments, const SpawnOptions& options);

}  // namespace clus
