#pragma once
// The process of a host, as the system sees it.
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "base/result.hpp"

namespace clus::host {

// Its methods are called one at a time, by any thread. kill() is called before it is destroyed.
class Process {
 public:
  virtual ~Process() = default;
  virtual std::int64_t id() const = 0;

  // Returns how it has ended, as the end of "The host has ended ...": "with status 3". Nothing while it runs.
  virtual std::optional<std::string> ending() = 0;

  // Ends it and all that it has started, and waits until it is gone. It may have ended already.
  virtual void kill() = 0;
};

// Runs `PROGRAM --channel N`, where N is the number under which the process has `channel`: any descriptor, also 0, or on
// Windows a handle. The channel stays the caller's. A failure has a cause.
using Starter = std::function<Result<std::unique_ptr<Process>>(const std::string& program, std::intptr_t channel)>;

// The usual way: a child without input, which prints to this process's standard error and does not hear Ctrl+C.
Result<std::unique_ptr<Process>> start_process(const std::string& program, std::intptr_t channel);

}  // namespace clus::host
