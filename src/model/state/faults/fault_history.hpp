#pragma once
// Records how often each injected fault has triggered. An entry outlives its fault and its cluster, so a test can check
// it at the end.
#include <optional>
#include <string>
#include <vector>

#include "faults/fault.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

inline constexpr std::uint32_t kRememberedFaults = 10'000;

struct FaultHistory {
  faults::Fault fault;  // the fault as it was originally added
  std::uint64_t hits = 0;
  std::string near_miss{};  // why the first near-matching API call before any hit did not trigger; may be empty
};

// Creates the entry that counts how often a newly injected fault triggers. Update an entry only in a transaction that
// could also safely update the fault itself.
void begin_fault_history(Transaction& tx, const faults::Fault& fault);
void count_fault_hit(Transaction& tx, std::uint32_t number);
std::optional<faults::Fault> fault_as_added(Transaction& tx, std::uint32_t number);
bool awaits_first_hit(Transaction& tx, std::uint32_t number);
void note_near_miss(Transaction& tx, std::uint32_t number, const std::string& text);

// Returns the history entries of the faults of all clusters, sorted by fault number.
Result<std::vector<FaultHistory>> read_fault_history(store::Store& store);

}  // namespace clus::model
