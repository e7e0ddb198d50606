#pragma once
// Lets a thread pretend to run on another simulated computer, so that tools can connect to a cluster from any node.
#include <cstdint>
#include <list>
#include <optional>
#include <string>

#include "base/sync.hpp"

namespace clus::engine {

// Records which computer each thread pretends to run on. Thread-safe.
class PlayedComputers {
  struct Entry {
    std::uintptr_t thread = 0;
    std::optional<std::string> computer;
  };

 public:
  // While a Role exists, the thread that created it connects as `computer`. With an empty name, the thread connects
  // through no node. With nullopt, it keeps its computer. Both of these make is_direct() true.
  class Role {
   public:
    Role(PlayedComputers& all, std::optional<std::string> computer);
    ~Role();
    Role(const Role&) = delete;
    Role& operator=(const Role&) = delete;

   private:
    PlayedComputers& all_;
    std::list<Entry>::iterator entry_;
  };

  // Returns the computer that this thread pretends to run on, from its newest Role that sets one, or nullopt.
  std::optional<std::string> of_this_thread();

  // Returns whether this thread has a Role without a computer name, which marks it as one of the project's tools. Tools
  // address clusters by their stored names, and may open, extend or destroy them even in strict mode.
  bool is_direct();

 private:
  Mutex mutex_;
  std::list<Entry> entries_;  // the active Roles of all threads, newest first
};

}  // namespace clus::engine
