#include "model/state/faults/stored_faults.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "base/contains.hpp"
#include "faults/conditions.hpp"
#include "model/ground/keys.hpp"
#include "model/state/faults/fault_history.hpp"
#include "model/state/groups/group_rows.hpp"

namespace clus::model {
namespace {

constexpr char kFaultCount[] = "Faults", kFaultyFunctions[] = "FaultyFunctions";

// Suffixes of the stored function name that mark a fault with conditions or a lost reply.
constexpr std::string_view kConditional = " (conditional)", kLostReply = " (lost reply)";

std::string stored_name_of(const faults::Fault& fault) {
  std::string name = fault.name;
  if (fault.loses_reply) name += kLostReply;
  if (faults::is_conditional(fault)) name += kConditional;
  return name;
}

std::string function_called(std::string stored_name) {
  for (const std::string_view suffix : {kConditional, kLostReply})
    if (stored_name.ends_with(suffix)) stored_name.resize(stored_name.size() - suffix.size());
  return stored_name;
}

void put_faulty_functions(Record& cluster, const std::vector<faults::Fault>& all) {
  std::vector<std::string> names;
  for (const faults::Fault& fault : all)
    if (fault.kind == faults::Kind::Function && !contains(names, stored_name_of(fault)))
      names.push_back(stored_name_of(fault));
  if (names.empty())
    cluster.remove(kFaultyFunctions);
  else
    cluster.set_list(kFaultyFunctions, names);
}

// Decrements the countdown `nth` of each fault that matches this call, but is set to trigger only at a later call.
void count_early_call(StoredFaults& stored, const faults::FunctionCall& call) {
  std::vector<faults::Fault> all = stored.all();
  for (faults::Fault& fault : all) {
    faults::Conditions conditions = faults::conditions_of(fault);
    if (conditions.nth <= 1 || !faults::matches(fault, call)) continue;
    --conditions.nth;
    faults::set_conditions(fault, conditions);
  }
  if (all != stored.all()) stored.replace(std::move(all));
}

}  // namespace

Record record_of_fault(const faults::Fault& fault) {
  Record record{stored_name_of(fault), {}};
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
  fault.name = fault.kind == faults::Kind::Function ? function_called(record.name) : record.name;
  fault.id = record.text("Id");
  fault.step = static_cast<faults::Step>(record.number("Step"));
  fault.phase = record.number("Phase");
  fault.nodes = record.list("Nodes");
  fault.times = record.number("Times");
  if (record.find("Delay")) fault.delay_ms = static_cast<Millis>(record.big("Delay"));
  fault.status = from_win32(record.number("Status"));
  fault.hangs = record.number("Hangs") != 0;
  fault.loses_reply = fault.kind == faults::Kind::Function && record.name.find(kLostReply) != std::string::npos;
  return fault;
}

Record record_of(const std::vector<faults::Fault>& all) {
  Record record;
  for (const faults::Fault& fault : all)
    record.values.push_back({std::to_string(record.values.size()), ValueType::Binary, encode(record_of_fault(fault))});
  return record;
}

std::vector<faults::Fault> faults_in(const Record& record) {
  std::vector<faults::Fault> all;
  for (const Value& value : record.values)
    if (const auto one = decode(value.data)) all.push_back(one_fault_in(*one));
  return all;
}

bool is_locked_by(const std::vector<faults::Fault>& all, const std::string& resource_id, const std::string& type) {
  return std::any_of(all.begin(), all.end(), [&](const faults::Fault& fault) {
    return fault.step == faults::Step::Lock && fault.is_about(resource_id, type);
  });
}

bool has_faults(const Record& cluster) { return cluster.number(kFaultCount) != 0; }
void assume_faults(Record& cluster) { cluster.set_number(kFaultCount, 1); }

std::vector<std::string> faulty_functions(const Record& cluster) {
  std::vector<std::string> names;
  for (const std::string& stored_name : cluster.list(kFaultyFunctions))
    if (std::string name = function_called(stored_name); !contains(names, name)) names.push_back(std::move(name));
  return names;
}

StoredFaults::StoredFaults(Transaction& tx, std::string cluster_id)
    : tx_(tx), cluster_id_(std::move(cluster_id)), key_(keys::faults(cluster_id_)) {}

StoredFaults StoredFaults::of_create(Transaction& tx, const std::string& cluster_name) {
  StoredFaults stored(tx, {});
  stored.key_ = keys::faults_of_create(cluster_name);
  return stored;
}

std::vector<faults::Fault>& StoredFaults::loaded() {
  if (all_) return *all_;
  const bool may_be_there = cluster_id_.empty() || has_faults(tx_.read(keys::cluster(cluster_id_)).value_or(Record{}));
  const auto record = may_be_there ? tx_.read(key_) : std::nullopt;
  return all_.emplace(record ? faults_in(*record) : std::vector<faults::Fault>());
}

const std::vector<faults::Fault>& StoredFaults::all() { return loaded(); }

void StoredFaults::replace(std::vector<faults::Fault> all) {
  all_ = std::move(all);
  save();
}

faults::Effect StoredFaults::meet(const faults::Applies& applies) {
  for (const faults::Fault& fault : loaded()) {
    if (!applies(fault)) continue;
    count_fault_hit(tx_, fault.number);
    if (fault.has_outcome()) break;
  }
  return meet_uncounted(applies);
}

faults::Effect StoredFaults::meet_uncounted(const faults::Applies& applies) {
  const faults::Effect effect = faults::effect_of(loaded(), applies);
  if (faults::use_up(loaded(), applies)) save();
  return effect;
}

faults::Effect StoredFaults::meet_call(const faults::FunctionCall& call, bool keeps_history) {
  const auto is_due = [&](const faults::Fault& fault) {
    return faults::matches(fault, call) && faults::conditions_of(fault).nth <= 1;
  };
  for (const faults::Fault& fault : loaded())
    if (const std::string miss = faults::near_miss(fault, call); keeps_history && !miss.empty())
      note_near_miss(tx_, fault.number, miss);
  const faults::Effect effect = keeps_history ? meet(is_due) : meet_uncounted(is_due);
  count_early_call(*this, call);
  return effect;
}

std::vector<faults::Fault> StoredFaults::remove(const faults::Applies& applies) {
  std::vector<faults::Fault> kept, removed;
  for (const faults::Fault& fault : loaded()) (applies(fault) ? removed : kept).push_back(fault);
  if (!removed.empty()) replace(std::move(kept));
  return removed;
}

void StoredFaults::save() {
  const std::vector<faults::Fault>& all = loaded();
  if (all.empty())
    tx_.erase(key_);
  else
    tx_.write(key_, record_of(all));
  auto cluster = cluster_id_.empty() ? std::nullopt : tx_.read(keys::cluster(cluster_id_));
  if (!cluster) return;
  put_number(*cluster, kFaultCount, static_cast<std::uint32_t>(all.size()));
  put_faulty_functions(*cluster, all);
  tx_.write(keys::cluster(cluster_id_), *cluster);
}

std::vector<faults::Fault> adopt_early_faults(Transaction& tx, const std::string& cluster_id,
                                              const std::string& cluster_name) {
  auto early = StoredFaults::of_create(tx, cluster_name).remove(std::not_fn(faults::is_of_create));
  if (early.empty()) return early;
  tx.rely_on(keys::faults_of_create(cluster_name));
  StoredFaults(tx, cluster_id).replace(early);
  return early;
}

std::vector<faults::Fault> consumed_faults(Transaction& tx, const std::string& cluster_id,
                                           std::vector<faults::Fault> before) {
  StoredFaults stored(tx, cluster_id);
  std::erase_if(before, [&](const faults::Fault& fault) { return contains(stored.all(), fault); });
  return before;
}

void give_back_faults(Transaction& tx, const std::string& cluster_id, const std::string& cluster_name,
                      const std::vector<faults::Fault>& consumed) {
  // Take the faults out of the cluster, except lasting ones, such as a network outage, which need an existing cluster.
  const std::vector<faults::Fault> of_cluster = StoredFaults(tx, cluster_id).remove(std::not_fn(faults::is_state));
  if (of_cluster.empty() && consumed.empty()) return;
  StoredFaults early = StoredFaults::of_create(tx, cluster_name);
  std::map<std::uint32_t, faults::Fault> by_number;
  for (const auto* list : {&early.all(), &of_cluster, &consumed})
    for (const faults::Fault& fault : *list) by_number[fault.number] = fault;
  std::vector<faults::Fault> all;
  for (auto& [number, fault] : by_number) {
    // Drop the target's ID, so that the fault matches by name in the next cluster, whose IDs will differ. A fault of an
    // API function keeps `id`, which holds its conditions.
    if (fault.kind != faults::Kind::Function) fault.id.clear();
    all.push_back(std::move(fault));
  }
  early.replace(std::move(all));
}

}  // namespace clus::model
