#include "model/state/faults/stored_faults.hpp"

#include <utility>

#include "model/keys.hpp"

namespace clus::model {
namespace {

constexpr char kFaultCount[] = "Faults";

Record record_of_one(const faults::Fault& fault) {
  Record record{fault.name, {}};
  record.set_number("Number", fault.number);
  record.set_number("Kind", static_cast<std::uint32_t>(fault.kind));
  if (!fault.id.empty()) record.set_text("Id", fault.id);
  if (fault.step != faults::Step::None) record.set_number("Step", static_cast<std::uint32_t>(fault.step));
  if (fault.phase != 0) record.set_number("Phase", fault.phase);
  if (!fault.nodes.empty()) record.set_list("Nodes", fault.nodes);
  if (fault.times != faults::kAlways) record.set_number("Times", fault.times);
  if (fault.delay_ms) record.set_big("Delay", static_cast<std::uint64_t>(*fault.delay_ms));
  if (fault.status != Error::None) record.set_number("Status", to_win32(fault.status));
  if (fault.hangs) record.set_number("Hangs", 1);
  return record;
}

faults::Fault one_fault_in(const Record& record) {
  faults::Fault fault;
  fault.number = record.number("Number");
  fault.kind = static_cast<faults::Kind>(record.number("Kind"));
  fault.name = record.name;
  fault.id = record.text("Id");
  fault.step = static_cast<faults::Step>(record.number("Step"));
  fault.phase = record.number("Phase");
  fault.nodes = record.list("Nodes");
  fault.times = record.number("Times");
  if (record.find("Delay")) fault.delay_ms = static_cast<Millis>(record.big("Delay"));
  fault.status = from_win32(record.number("Status"));
  fault.hangs = record.number("Hangs") != 0;
  return fault;
}

}  // namespace

Record record_of(const std::vector<faults::Fault>& all) {
  Record record;
  for (const faults::Fault& fault : all)
    record.values.push_back({std::to_string(record.values.size()), ValueType::Binary, encode(record_of_one(fault))});
  return record;
}

std::vector<faults::Fault> faults_in(const Record& record) {
  std::vector<faults::Fault> all;
  for (const Value& value : record.values)
    if (const auto one = decode(value.data)) all.push_back(one_fault_in(*one));
  return all;
}

bool has_faults(const Record& cluster) { return cluster.number(kFaultCount) != 0; }

std::vector<faults::Fault>& StoredFaults::loaded() {
  if (all_) return *all_;
  const auto cluster = tx_.read(keys::cluster(cluster_id_));
  const auto record = cluster && has_faults(*cluster) ? tx_.read(keys::faults(cluster_id_)) : std::nullopt;
  return all_.emplace(record ? faults_in(*record) : std::vector<faults::Fault>());
}

const std::vector<faults::Fault>& StoredFaults::all() { return loaded(); }

void StoredFaults::replace(std::vector<faults::Fault> all) {
  all_ = std::move(all);
  save();
}

faults::Effect StoredFaults::meet(const faults::Applies& applies) {
  const faults::Effect effect = faults::effect_of(loaded(), applies);
  if (faults::use_up(loaded(), applies)) save();
  return effect;
}

std::size_t StoredFaults::remove(const faults::Applies& applies) {
  const std::size_t removed = std::erase_if(loaded(), applies);
  if (removed != 0) save();
  return removed;
}

void StoredFaults::save() {
  auto cluster = tx_.read(keys::cluster(cluster_id_));
  if (!cluster) return;
  const std::vector<faults::Fault>& all = loaded();
  if (all.empty()) {
    tx_.erase(keys::faults(cluster_id_));
    cluster->remove(kFaultCount);
  } else {
    tx_.write(keys::faults(cluster_id_), record_of(all));
    cluster->set_number(kFaultCount, static_cast<std::uint32_t>(all.size()));
  }
  tx_.write(keys::cluster(cluster_id_), *cluster);
}

}  // namespace clus::model
