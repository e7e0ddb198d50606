#include "setup/phase_faults.hpp"

#include <algorithm>
#include <functional>

#include "base/log.hpp"
#include "faults/at_phase.hpp"
#include "faults/phases.hpp"
#include "membership/walk.hpp"
#include "model/catalog/names.hpp"
#include "model/ground/keys.hpp"
#include "model/state/faults/stored_faults.hpp"
#include "setup/explain.hpp"

namespace clus::setup {
namespace {

using faults::Fault;

constexpr char kPhasesKey[] = "scenario.phases", kNodesKey[] = "scenario.nodes.";

std::vector<Fault> phase_faults_among(std::vector<Fault> all, std::string_view call) {
  std::erase_if(all, [&](const Fault& fault) { return fault.kind != faults::Kind::Phase || fault.name != call; });
  return all;
}

// Returns a predicate for the scenario.nodes faults that apply to this phase.
faults::Applies node_entries_at(Phase phase) {
  if (phase == Phase::FailureCleanup) phase = Phase::CleanupNode;
  return [phase](const Fault& entry) {
    if (entry.phase != 0) return static_cast<Phase>(entry.phase) == phase;
    return phase != Phase::EvictNode && (phase != Phase::CleanupNode || entry.status == Error::None);
  };
}

// Returns whether a node fault from the configuration can trigger in any regular phase of the setup call `call`.
bool is_node_entry_of(std::string_view call, const Fault& entry) {
  return std::ranges::any_of(faults::phases_of(call), [&](const faults::CallPhase& each) {
    return each.is_of_node && each.phase != Phase::FailureCleanup && node_entries_at(each.phase)(entry);
  });
}

faults::Applies at_return_of(const std::string& node) {
  return [node](const Fault& fault) { return faults::is_at_return(fault, node); };
}

bool is_lasting(const Fault& entry) { return entry.times == faults::kAlways; }

Error status_of(const faults::Effect& effect) { return effect.hangs ? Error::NodeUnreachable : effect.status; }

}  // namespace

PhaseFaults::PhaseFaults(std::string_view call, const config::Scenario& scenario)
    : call_(call), scenario_(&scenario), has_faults_(scenario.has_setup_faults()) {
  if (!has_faults_) return;
  of_phases_ = {kPhasesKey, phase_faults_among(scenario.phases, call)};
  unreached_[kPhasesKey] = of_phases_.left;
  for (const auto& [node, entries] : scenario.nodes)
    for (const Fault& entry : entries)
      if (is_node_entry_of(call, entry)) unreached_[kNodesKey + node].push_back(entry);
}

Result<PhaseFaults> PhaseFaults::read(model::Context context, std::string_view call, const std::string& cluster,
                                      const config::Scenario& scenario) {
  const std::string key =
      call == faults::kCreate ? model::keys::faults_of_create(cluster) : model::keys::faults(cluster);
  const auto found = context.store.range({key, "", 1});
  if (!found) return found.error();
  PhaseFaults all(call, scenario);
  if (found->kvs.empty()) return all;
  const auto record = model::decode(found->kvs.front().value);
  if (!record) return Error::DatabaseCorrupt;
  all.cluster_ = cluster;
  all.stored_ = phase_faults_among(model::faults_in(*record), call);
  all.has_faults_ = all.has_faults_ || !all.stored_.empty();
  return all;
}

bool PhaseFaults::has_none_for_create(model::Transaction& tx, const std::string& name) {
  return phase_faults_among(model::StoredFaults::of_create(tx, name).all(), faults::kCreate).empty();
}

PhaseFaults::NodeEntries::NodeEntries(const config::Scenario& scenario, const std::string& node) {
  const auto entries_of = [&](const std::string& name) {
    const auto found = scenario.nodes.find(name);
    return found == scenario.nodes.end() ? Entries() : Entries{kNodesKey + name, found->second};
  };
  own = entries_of(model::name_key(node));
  of_all = entries_of(std::string(faults::kEvery));
}

PhaseFaults::Entries& PhaseFaults::NodeEntries::for_phase(Phase phase) {
  return std::ranges::any_of(own.left, node_entries_at(phase)) ? own : of_all;
}

// Returns a predicate for the stored faults and scenario.phases faults that apply to this phase and node.
faults::Applies PhaseFaults::at(Phase phase, const std::string& node) const {
  return [call = call_, phase, node](const Fault& fault) { return faults::is_at_phase(fault, call, phase, node); };
}

Injection PhaseFaults::trigger(model::Context context, Phase phase, const std::string& node) {
  if (!has_faults_) return {};
  std::deque<Triggered>& ahead = ahead_[phase];
  Triggered& last = last_[{phase, node}];
  last = ahead.empty() ? trigger_lists(context, phase, node) : ahead.front();
  if (!ahead.empty()) ahead.pop_front();
  last.due_ms = context.clock.now() - paused_ms_ + last.injection.delay_ms();
  return last.injection;
}

Injection PhaseFaults::trigger_ahead(model::Context context, Phase phase) {
  return has_faults_ ? ahead_[phase].emplace_back(trigger_lists(context, phase, {})).injection : Injection();
}

Millis PhaseFaults::trigger_return(model::Context context, const std::string& node) {
  Injection injection{trigger_stored(context, at_return_of(node))};
  trigger_entries(of_phases_, at_return_of(node), injection);
  return injection.delay_ms();
}

PhaseFaults::Triggered PhaseFaults::trigger_lists(model::Context context, Phase phase, const std::string& node) {
  Injection injection{trigger_stored(context, at(phase, node))};
  trigger_entries(of_phases_, at(phase, node), injection);
  const Millis other_delay_ms = injection.delay_ms();
  if (!node.empty() && !scenario_->nodes.empty()) {
    NodeEntries& entries = of_nodes_.try_emplace(node, *scenario_, node).first->second;
    trigger_entries(entries.for_phase(phase), node_entries_at(phase), injection);
  }
  return {.injection = injection, .node_delay_ms = injection.delay_ms() - other_delay_ms};
}

faults::Effect PhaseFaults::trigger_stored(model::Context context, const faults::Applies& applies) {
  if (std::ranges::none_of(stored_, applies)) return {};
  const bool is_create = call_ == faults::kCreate;
  const std::string scope = is_create ? std::string(model::keys::kSeq) : model::keys::seq(cluster_);
  faults::Effect effect;
  std::vector<Fault> left;
  const Status committed = model::run(context, {scope}, [&](model::Transaction& tx) -> Status {
    auto stored = is_create ? model::StoredFaults::of_create(tx, cluster_) : model::StoredFaults(tx, cluster_);
    effect = stored.meet(applies);
    left = stored.all();
    return {};
  });
  if (!committed) return {.status = committed.error()};
  stored_ = phase_faults_among(std::move(left), call_);
  has_stored_delay_ = has_stored_delay_ || effect.delay_ms.value_or(0) != 0;
  return effect;
}

void PhaseFaults::trigger_entries(Entries& entries, const faults::Applies& applies, Injection& injection) {
  faults::Effect& effect = injection.effect;
  if (effect.has_outcome()) return;
  for (const Fault& entry : entries.left) {
    if (!applies(entry)) continue;
    std::vector<Fault>& unreached = unreached_[entries.key];
    if (const auto found = std::ranges::find(unreached, entry); found != unreached.end()) unreached.erase(found);
    injection.key = entries.key;
    has_scenario_delay_ = has_scenario_delay_ || entry.delay_ms.value_or(0) != 0;
    if (entry.has_outcome()) break;
  }
  effect = faults::effect_of(entries.left, applies, effect);
  effect.status = status_of(effect);
  effect.is_of_scenario = effect.has_outcome();
  faults::use_up(entries.left, applies);
}

std::set<Phase> PhaseFaults::phases() const {
  std::set<Phase> all;
  for (const auto* list : {&stored_, &of_phases_.left})
    for (const Fault& fault : *list) all.insert(static_cast<Phase>(fault.phase));
  return all;
}

faults::Effect PhaseFaults::predict(Phase phase, const std::string& node) const {
  if (!has_faults_) return {};
  return faults::effect_of(of_phases_.left, at(phase, node), faults::effect_of(stored_, at(phase, node)));
}

Millis PhaseFaults::predict_return(const std::string& node) const {
  if (!has_faults_) return 0;
  const faults::Applies applies = at_return_of(node);
  return faults::effect_of(of_phases_.left, applies, faults::effect_of(stored_, applies)).delay_ms.value_or(0);
}

Error PhaseFaults::lasting_error(const config::Scenario& scenario, const std::string& node) {
  for (const Phase phase : membership::kCreateSteps)
    for (const Fault& entry : scenario.phases)
      if (is_lasting(entry) && entry.has_outcome() && faults::is_at_phase(entry, faults::kCreate, phase, node))
        return entry.status;
  return NodeEntries(scenario, node).lasting_error(membership::kCreateSteps);
}

Millis PhaseFaults::time_to_join(const std::string& node, Phase phase, Millis now_ms, Millis rejoin_ms) const {
  const auto found = last_.find({phase, node});
  if (found == last_.end()) return 0;
  const Triggered& last = found->second;
  const std::span<const Phase> rest(std::ranges::find(membership::kCreateSteps, phase), membership::kCreateSteps.end());
  const Millis running_ms = std::max<Millis>(last.due_ms + paused_ms_ - now_ms, 0);
  const Millis running_of_node_ms = std::min(running_ms, last.node_delay_ms);

  // Add up the rest of the current injected delay and the delays of the later phases. The faults of scenario.nodes are
  // added below: a pending error there costs at least one retry interval (`rejoin_ms`), a permanent error exactly one.
  Millis time_ms = running_ms - running_of_node_ms;
  for (const Phase later : rest.subspan(1)) time_ms += predict(later, node).delay_ms.value_or(0);

  const auto entries = of_nodes_.find(node);
  if (entries == of_nodes_.end()) return time_ms;
  if (entries->second.lasting_error(rest) != Error::None) return time_ms + rejoin_ms;
  const bool is_repeated = last.injection.effect.has_outcome();
  const faults::Effect to_come = entries->second.predict(is_repeated ? rest : rest.subspan(1));
  const Millis of_node_ms = running_of_node_ms + to_come.delay_ms.value_or(0);
  return time_ms + (to_come.has_outcome() ? std::max(of_node_ms, rejoin_ms) : of_node_ms);
}

Error PhaseFaults::NodeEntries::lasting_error(std::span<const Phase> phases) const {
  NodeEntries lasting = *this;
  for (Entries* const list : {&lasting.own, &lasting.of_all}) std::erase_if(list->left, std::not_fn(is_lasting));
  return lasting.predict(phases).status;
}

faults::Effect PhaseFaults::NodeEntries::predict(std::span<const Phase> phases) const {
  NodeEntries copy = *this;
  faults::Effect sum;
  for (const Phase phase : phases) {
    std::vector<Fault>& entries = copy.for_phase(phase).left;
    const faults::Effect effect = faults::effect_of(entries, node_entries_at(phase));
    faults::use_up(entries, node_entries_at(phase));
    sum.delay_ms = sum.delay_ms.value_or(0) + effect.delay_ms.value_or(0);
    if (!sum.has_outcome()) sum.status = status_of(effect);
  }
  return sum;
}

Injection PhaseFaults::last_injection(Phase phase, const std::string& node) const {
  const auto found = last_.find({phase, node});
  return found == last_.end() ? Injection() : found->second.injection;
}

std::string PhaseFaults::hint_at_timeout() const {
  std::string hint;
  if (has_stored_delay_) hint += " A fault delayed a phase. \"clusctl fault list\" shows the remaining faults.";
  if (has_scenario_delay_)
    hint += " The scenario has a delay_ms. To slow a call down without a timeout, use scenario.pace_ms.";
  std::set<std::string> keys;
  bool has_failed_node = false;
  for (const auto& [place, last] : last_) {
    has_failed_node = has_failed_node || (!place.second.empty() && last.injection.effect.is_injected());
    if (!last.injection.key.empty()) keys.insert(last.injection.key);
  }
  if (has_failed_node) hint += " A node has failed with an injected error.";
  for (const std::string& key : keys) hint += " See " + key + ".";
  return hint;
}

void PhaseFaults::warn_of_unreached() const {
  for (const auto& [key, entries] : unreached_)
    for (const Fault& entry : entries)
      log::warning(key + ": the entry for " +
                   (entry.phase == 0 ? "all phases" : "phase " + phase_in_words(static_cast<Phase>(entry.phase))) +
                   " had no effect: the call skipped its phase or its nodes, or another fault took precedence");
}

}  // namespace clus::setup
