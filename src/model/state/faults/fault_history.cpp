#include "model/state/faults/fault_history.hpp"

#include <algorithm>

#include "model/ground/keys.hpp"
#include "model/state/faults/stored_faults.hpp"

namespace clus::model {
namespace {

constexpr char kFaultHits[] = "Hits", kNearMiss[] = "NearMiss";

std::string fault_history_key(std::uint32_t number) {
  return std::string(keys::kFaultHistory) + std::to_string(number);
}

}  // namespace

void begin_fault_history(Transaction& tx, const faults::Fault& fault) {
  tx.write(fault_history_key(fault.number), record_of_fault(fault));
  if (fault.number > kRememberedFaults) tx.erase(fault_history_key(fault.number - kRememberedFaults));
}

void count_fault_hit(Transaction& tx, std::uint32_t number) {
  auto row = tx.read(fault_history_key(number));
  if (!row) return;
  row->set_big(kFaultHits, row->big(kFaultHits) + 1);
  tx.write(fault_history_key(number), *row);
}

std::optional<faults::Fault> fault_as_added(Transaction& tx, std::uint32_t number) {
  const auto row = tx.read(fault_history_key(number));
  return row ? std::optional(one_fault_in(*row)) : std::nullopt;
}

bool awaits_first_hit(Transaction& tx, std::uint32_t number) {
  const auto row = tx.read(fault_history_key(number));
  return row && row->big(kFaultHits) == 0;
}

void note_near_miss(Transaction& tx, std::uint32_t number, const std::string& text) {
  auto row = tx.read(fault_history_key(number));
  if (!row || row->find(kNearMiss) || row->find(kFaultHits)) return;
  row->set_text(kNearMiss, text);
  tx.write(fault_history_key(number), *row);
}

Result<std::vector<FaultHistory>> read_fault_history(store::Store& store) {
  if (const auto newest = store.catch_up(); !newest) return newest.error();
  const auto rows = store.range(store::below(std::string(keys::kFaultHistory)));
  if (!rows) return rows.error();
  std::vector<FaultHistory> all;
  for (const store::Kv& each : rows->kvs) {
    const auto row = decode(each.value);
    if (!row) return Error::DatabaseCorrupt;
    all.push_back({one_fault_in(*row), row->big(kFaultHits), row->text(kNearMiss)});
  }
  std::sort(all.begin(), all.end(), [](const auto& a, const auto& b) { return a.fault.number < b.fault.number; });
  return all;
}

}  // namespace clus::model
