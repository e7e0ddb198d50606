#pragma once
// Lets a thread pretend to run on another simulated computer, so that tools can connect to a cluster from any node.
#include <atomic>
#include <cstdint>
#include <list>
#include <optional>
#include <string>

#include "base/sync.hpp"

namespace clus::engine {

// Returns the calling thread's ID. Entries are keyed by ID, because with MinGW a thread_local variable would outlive
// the library.
std::uintptr_t calling_thread();

// Records which computer each thread pretends to run on. Thread-safe.
class PlayedComputers {
  struct Entry {
    std::uintptr_t thread = 0;
    std::optional<std::string> computer;
    bool is_staging = false;
  };

 public:
  // Scope guard that makes the creating thread connect as if it ran on `computer`. An empty name means direct access,
  // through no node; nullopt keeps the thread's computer. Either marks the thread as a tool (see is_direct()).
  class Role {
   public:
    Role(PlayedComputers& all, std::optional<std::string> computer, bool is_staging = false);
    ~Role();
    Role(const Role&) = delete;
    Role& operator=(const Role&) = delete;

   private:
    PlayedComputers& all_;
    std::list<Entry>::iterator entry_;
  };

  // Returns the computer that this thread currently pretends to run on, or nullopt.
  std::optional<std::string> of_this_thread();

  // Returns whether this thread acts for a tool such as clusctl, rather than for a program under test. Tools address
  // clusters by their stored names, even if these are offline, and may destroy a cluster that has roles.
  bool is_direct();

  // Returns whether this thread runs on no computer, as only the test kit does.
  bool is_of_test_kit() { return of_this_thread() == ""; }

  // Returns whether the test kit is staging a cluster on this thread. See model::Context::is_staging.
  bool is_staging();

 private:
  Mutex mutex_;
  std::list<Entry> entries_;              // the active computer overrides of all threads, newest first
  std::atomic<bool> has_entries_{false};  // spares the calls of ordinary programs the mutex
};

}  // namespace clus::engine
