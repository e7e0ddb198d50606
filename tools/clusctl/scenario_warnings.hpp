#pragma once
// Warns on standard error if the configuration's scenario (its predefined faults and delays) names objects that never
// existed. The library reports this only in its log.
#include <cstdint>

namespace clusctl {

// Warns about names in the configured scenario that matched no cluster object. The destructor does this, so that the
// clusctl command has closed its handles by then.
class ScenarioWarnings {
 public:
  enum class Of {
    Command,  // check against the objects that exist during this clusctl command
    Run,      // check once for the whole `clusctl run`; nested clusctl commands do not warn
  };

  explicit ScenarioWarnings(Of of);
  ~ScenarioWarnings();
  ScenarioWarnings(const ScenarioWarnings&) = delete;
  ScenarioWarnings& operator=(const ScenarioWarnings&) = delete;

 private:
  std::int64_t since_ = 0;  // the store revision from which to check names; 0 disables the check
};

}  // namespace clusctl
