#pragma once
// Starts, watches and kills the operating system process of a resource host.
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "base/result.hpp"

namespace clus::host {

// A resource host process. Any thread may call the methods, one at a time. Call kill() before destroying the object.
class Process {
 public:
  virtual ~Process() = default;
  virtual std::int64_t id() const = 0;

  // Returns how the process ended, such as "with status 3", or nullopt while it runs.
  virtual std::optional<std::string> ending() = 0;

  // Kills the process with its process group, job object or PID namespace, and waits until the process is gone. Safe to
  // call after the process has exited.
  virtual void kill() = 0;
};

// A function that starts a resource host as `PROGRAM --channel N`. N is the descriptor (possibly 0) or Windows handle
// under which the child inherits `channel`; the caller keeps its own. A failure records an error message (cause::keep).
using Starter = std::function<Result<std::unique_ptr<Process>>(const std::string& program, std::intptr_t channel)>;

// Starts the resource host `program` as a child process that inherits `channel`, on POSIX as its standard input. The
// child prints to this process's standard error, and does not receive Ctrl+C.
Result<std::unique_ptr<Process>> start_process(const std::string& program, std::intptr_t channel);

}  // namespace clus::host
