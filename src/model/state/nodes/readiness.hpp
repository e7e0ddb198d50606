#pragma once
// What the runner of a machine has found by looking ahead. It only informs: no placement depends on it.
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "model/transaction.hpp"

namespace clus::model {

struct Readiness {
  struct Warning {
    std::string kind{}, object{}, text{};  // as in a HealthFinding; none is empty
  };

  std::string machine{};
  std::string shift{};                             // the id of the one that has looked
  std::uint64_t allowlist_time = 0;                // of the file that was judged
  std::map<std::string, std::string> obstacles{};  // why a resource could not start there, by its id
  std::vector<Warning> warnings{};
  std::vector<std::string> lingering{};          // sorted ids of resources that need fencing, if it has no watchdog
  std::vector<std::string> fences{};             // the machines for which it has a fence agent
  std::vector<std::string> fences_after_stop{};  // those that it fences after a failed stop, by a working device
  bool shares_fencing = false;                   // it makes and executes stored requests, unlike a runner of 0.3.0
  std::uint32_t leases = 0, late_renewals = 0, lapsed_addresses = 0;  // over all its shifts
};

std::string encode_readiness(const Readiness& readiness);

// Nothing: the machine has no runner, or an older one.
std::optional<Readiness> readiness_of(Transaction& tx, const std::string& machine);
Result<std::optional<Readiness>> read_readiness(store::Store& store, const std::string& machine);

}  // namespace clus::model
