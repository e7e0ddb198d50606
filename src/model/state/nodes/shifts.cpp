#include "model/state/nodes/shifts.hpp"

#include "model/ground/keys.hpp"
#include "model/state/objects/objects.hpp"

namespace clus::model {
namespace {

constexpr char kShiftId[] = "Shift", kShiftIsOpen[] = "Open", kShiftIsEnding[] = "Ending";

Shift shift_in(const Record& record) {
  return {record.name, record.text(kShiftId), record.number(kShiftIsOpen) != 0, record.number(kShiftIsEnding) != 0};
}

}  // namespace

std::string encode_shift(const Shift& shift) {
  Record record{shift.machine, {}};
  record.set_text(kShiftId, shift.id);
  record.set_number(kShiftIsOpen, shift.is_open ? 1 : 0);
  if (shift.is_ending) record.set_number(kShiftIsEnding, 1);
  return encode(record);
}

std::optional<Shift> decode_shift(std::string_view bytes) {
  const auto record = decode(bytes);
  return record ? std::optional(shift_in(*record)) : std::nullopt;
}

std::optional<Shift> shift_of(Transaction& tx, const std::string& machine) {
  const std::string key = keys::shift(machine);
  tx.rely_on(key);
  const auto record = tx.read(key);
  return record ? std::optional(shift_in(*record)) : std::nullopt;
}

bool is_real(Transaction& tx, const std::string& cluster_id) {
  const auto cluster = tx.read(keys::cluster(cluster_id));
  return cluster && is_real(*cluster);
}

bool has_machine(Transaction& tx, const std::string& cluster_id, const std::string& machine) {
  const auto host = tx.read(keys::host(machine));
  return host && host->text(value::kCluster) == cluster_id && host->number(value::kEvicted) == 0;
}

}  // namespace clus::model
