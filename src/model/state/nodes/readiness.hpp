#pragma once
// The readiness report that each machine publishes: which resources it would be unable to start, and which machines it
// can fence. Group placement never depends on the report.
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "model/ground/transaction.hpp"

namespace clus::model {

struct Readiness {
  struct Warning {
    std::string kind{}, object{}, text{};  // category, affected object's name and message; all non-empty
  };

  std::string machine{};
  std::string shift{};                             // id of the lease under which the report was made
  std::uint64_t allowlist_time = 0;                // modification time of the allowlist file that was checked
  std::map<std::string, std::string> obstacles{};  // by resource id: why a start on this machine would fail
  std::vector<Warning> warnings{};
  // Sorted ids of the resources that require fencing. Filled only if this machine has no watchdog.
  std::vector<std::string> lingering{};
  std::vector<std::string> fences{};  // machines for which this machine has a fence device configured

  // The machines that this machine is configured to fence after a failed stop, and for which it has a working device.
  std::vector<std::string> fences_after_stop{};
  std::uint32_t leases = 0, late_renewals = 0, lapsed_addresses = 0;  // cumulative counters for the metrics
};

std::string encode_readiness(const Readiness& readiness);

// Returns a machine's last readiness report. Returns nothing if the machine is not set up to run real resources, or has
// not published a report.
std::optional<Readiness> readiness_of(Transaction& tx, const std::string& machine);
Result<std::optional<Readiness>> read_readiness(store::Store& store, const std::string& machine);

}  // namespace clus::model
