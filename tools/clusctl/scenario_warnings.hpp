#pragma once
// Tells on standard error which names of the scenario have matched nothing. The library says so only in its log.
#include <cstdint>

namespace clusctl {

// Prints the warnings when it is destroyed. By then the command has closed its handles.
class ScenarioWarnings {
 public:
  enum class Of {
    Command,  // judges by what has been there since now
    Run,      // judges by the whole life of a new state folder, in place of the commands that the run starts
  };

  explicit ScenarioWarnings(Of of);
  ~ScenarioWarnings();
  ScenarioWarnings(const ScenarioWarnings&) = delete;
  ScenarioWarnings& operator=(const ScenarioWarnings&) = delete;

 private:
  std::int64_t since_ = 0;  // a revision of the store; 0: there is nothing to tell
};

}  // namespace clusctl
