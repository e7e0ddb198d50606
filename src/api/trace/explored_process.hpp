#pragma once
// What a process of `clusctl explore` keeps between its calls, and writes to the journal. Threads: any.
// The Trace of watch.cpp owns it. The child of a fork gets its own.
#include <chrono>
#include <map>
#include <set>
#include <string>

#include "api/trace/record.hpp"
#include "base/sync.hpp"
#include "config/exploration.hpp"

namespace clus::api::trace {

class ExploredProcess {
 public:
  struct Call {
    std::string function, object;
    Json place;
    std::string request;  // what else a retry has in common with it
  };

  explicit ExploredProcess(config::ExplorationSetting its_setting) : setting(std::move(its_setting)) {}

  // The journal notes both, because an exit status alone does not tell a crash.
  void begin() const;
  void end(bool is_unloaded) const;

  void write(const Json& record) const;

  // Writes a record unless this process has written an equal one.
  void write_once(const Json& record);

  // Writes the record of an undisturbed call, up to a limit.
  void learn(const Json& record);

  // An interpreter names the place of this thread's next calls. Null: the stack decides.
  void set_place(Json place);
  Json place();

  // Names what the program has asked for, such as a WMI query, while this thread makes the calls for it. Empty: nothing.
  void set_operation(std::string operation);

  void note_entry(const Call& call);
  void note_disturbance(const Call& call);
  void note_result(const Call& call, std::uint32_t error);

  const config::ExplorationSetting setting;

 private:
  using Time = std::chrono::steady_clock::time_point;
  struct Thread {
    Json place;
    std::string operation;
    Time returned_at;
    std::set<std::string> failed_since_pause;
  };

  Mutex mutex_;
  std::map<unsigned long, Thread> threads_;
  std::map<std::string, std::size_t> entries_, spins_;
  std::set<std::string> written_;
  std::string disturbed_;  // its function, object and request
  std::size_t learned_ = 0;
};

}  // namespace clus::api::trace
