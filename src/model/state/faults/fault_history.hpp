#pragma once
// What became of the faults that were added. An entry outlives its fault and its cluster, so a test can ask at its end.
// Releases up to 0.2.0 neither add entries nor count hits.
#include <optional>
#include <string>
#include <vector>

#include "faults/fault.hpp"
#include "model/transaction.hpp"

namespace clus::model {

inline constexpr std::uint32_t kRememberedFaults = 10'000;

struct FaultHistory {
  faults::Fault fault;  // as it was added
  std::uint64_t hits = 0;
  std::string near_miss{};  // the first one
};

// Each belongs in a transaction over the scope of the fault.
void begin_fault_history(Transaction& tx, const faults::Fault& fault);
void count_fault_hit(Transaction& tx, std::uint32_t number);
std::optional<faults::Fault> fault_as_added(Transaction& tx, std::uint32_t number);
bool awaits_first_hit(Transaction& tx, std::uint32_t number);
void note_near_miss(Transaction& tx, std::uint32_t number, const std::string& text);

// Returns the entries of all clusters, by their numbers.
Result<std::vector<FaultHistory>> read_fault_history(store::Store& store);

}  // namespace clus::model
