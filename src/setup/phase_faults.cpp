#include "setup/phase_faults.hpp"

#include <algorithm>
#include <utility>

#include "faults/at_phase.hpp"
#include "model/keys.hpp"
#include "model/state/faults/stored_faults.hpp"

namespace clus::setup {
namespace {

std::vector<faults::Fault> phase_faults_among(std::vector<faults::Fault> all, std::string_view call) {
  std::erase_if(all,
                [&](const faults::Fault& fault) { return fault.kind != faults::Kind::Phase || fault.name != call; });
  return all;
}

}  // namespace

Result<PhaseFaults> PhaseFaults::read(model::Context context, std::string_view call, const std::string& cluster,
                                      const std::vector<faults::Fault>& scenario) {
  const std::string key =
      call == faults::kCreate ? model::keys::faults_of_create(cluster) : model::keys::faults(cluster);
  const auto found = context.store.range({key, "", 1});
  if (!found) return found.error();
  PhaseFaults stored;
  stored.call_ = call;
  stored.of_scenario_ = phase_faults_among(scenario, call);
  stored.untriggered_ = stored.phases();
  if (found->kvs.empty()) return stored;
  const auto record = model::decode(found->kvs.front().value);
  if (!record) return Error::DatabaseCorrupt;
  stored.cluster_ = cluster;
  stored.known_ = phase_faults_among(model::faults_in(*record), call);
  return stored;
}

bool PhaseFaults::has_none_for_create(model::Transaction& tx, const std::string& name) {
  return phase_faults_among(model::StoredFaults::of_create(tx, name).all(), faults::kCreate).empty();
}

std::set<Phase> PhaseFaults::phases() const {
  std::set<Phase> all;
  for (const auto* list : {&known_, &of_scenario_})
    for (const faults::Fault& fault : *list) all.insert(static_cast<Phase>(fault.phase));
  return all;
}

faults::Applies PhaseFaults::at(Phase phase, const std::string& node) const {
  return
      [call = call_, phase, node](const faults::Fault& fault) { return faults::is_at_phase(fault, call, phase, node); };
}

faults::Effect PhaseFaults::foresee(Phase phase, const std::string& node) const {
  if (known_.empty() && of_scenario_.empty()) return {};
  return faults::effect_of(of_scenario_, at(phase, node), faults::effect_of(known_, at(phase, node)));
}

faults::Effect PhaseFaults::meet(model::Context context, Phase phase, const std::string& node) {
  const auto ahead = met_ahead_.find(phase);
  if (ahead == met_ahead_.end() || ahead->second.empty()) return meet_now(context, phase, node);
  const faults::Effect effect = ahead->second.front();
  ahead->second.pop_front();
  return effect;
}

faults::Effect PhaseFaults::meet_ahead(model::Context context, Phase phase) {
  if (known_.empty() && of_scenario_.empty()) return {};
  return met_ahead_[phase].emplace_back(meet_now(context, phase, {}));
}

faults::Effect PhaseFaults::meet_now(model::Context context, Phase phase, const std::string& node) {
  faults::Effect effect = meet_in_store(context, phase, node);
  has_stored_delay_ = has_stored_delay_ || effect.delay_ms.value_or(0) != 0;
  if (of_scenario_.empty() || effect.has_outcome()) return effect;
  const faults::Applies applies = at(phase, node);
  if (std::ranges::any_of(of_scenario_, applies)) untriggered_.erase(phase);
  effect = faults::effect_of(of_scenario_, applies, effect);
  effect.is_of_scenario = effect.has_outcome();
  faults::use_up(of_scenario_, applies);
  return effect;
}

faults::Effect PhaseFaults::meet_in_store(model::Context context, Phase phase, const std::string& node) {
  if (known_.empty() || std::ranges::none_of(known_, at(phase, node))) return {};
  const bool is_create = call_ == faults::kCreate;
  const std::string scope = is_create ? std::string(model::keys::kSeq) : model::keys::seq(cluster_);
  faults::Effect effect;
  std::vector<faults::Fault> left;
  const Status met = model::run(context, {scope}, [&](model::Transaction& tx) -> Status {
    auto stored = is_create ? model::StoredFaults::of_create(tx, cluster_) : model::StoredFaults(tx, cluster_);
    effect = stored.meet(at(phase, node));
    left = stored.all();
    return {};
  });
  if (!met) return {.status = met.error()};
  known_ = phase_faults_among(std::move(left), call_);
  return effect;
}

}  // namespace clus::setup
