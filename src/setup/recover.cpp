#include "setup/recover.hpp"

#include "base/error_names.hpp"
#include "base/log.hpp"
#include "model/cluster/members.hpp"
#include "model/cluster/real_machines.hpp"
#include "model/state/cluster.hpp"
#include "setup/machine_link.hpp"
#include "setup/phase_faults.hpp"

namespace clus::setup {
namespace {

bool is_of_real_cluster(const Environment& environment, const model::Attempt& attempt) {
  const auto is_real = model::is_real_cluster(environment.model(), attempt.cluster_id);
  return is_real && *is_real;
}

// Only what is done is told as done.
Status end_abandoned(const Environment& environment, const model::Attempt& attempt) {
  const auto held = environment.owners.held(attempt.id);
  if (held && *held) return {};
  const auto ended = held ? model::end_abandoned(environment.model(), attempt) : held.error();
  const std::string what = "attempt " + attempt.id + " on cluster " + attempt.cluster_id;
  if (ended.error() == Error::AccessDenied && is_of_real_cluster(environment, attempt)) return {};   // it waits for one who may
  if (!ended && log::is_news(what)) log::warning(what + " could not be cleaned up: " + error_in_words(ended.error()));
  else if (ended && *ended) log::warning(what + " was abandoned and has been ended");
  return ended.error();
}

// The clean-up is still that of the evict, so it meets the faults which the former cluster of the node has for one.
Result<bool> is_clean_up_failed_by_fault(const Environment& environment, const std::string& node) {
  const auto host = model::find_host(environment.model(), node);
  if (!host) return host.error();
  if (!*host) return false;
  auto injected = PhaseFaults::read(environment.model(), faults::kEvict, (*host)->cluster_id, environment.config.scenario);
  if (!injected) return injected.error();
  return injected->trigger(environment.model(), Phase::CleanupNode, node).effect.has_outcome();
}

}  // namespace

Status recover(const Environment& environment) {
  const auto found = model::attempts(environment.model());
  if (!found) return found.error();
  Status all;
  for (const auto& attempt : *found) {
    if (const Status ended = end_abandoned(environment, attempt); !ended && all) all = ended;
  }
  return all;
}

Status free_if_cleaned(const Environment& environment, const std::vector<std::string>& nodes) {
  const auto evicted = model::evicted_among(environment.model(), nodes);
  if (!evicted) return evicted.error();
  for (const auto& node : *evicted) {
    const auto fails = is_clean_up_failed_by_fault(environment, node);
    if (!fails) return fails.error();
    if (*fails) continue;
    if (environment.of_machines && machine_answer(environment.model(), node, Phase::CleanupNode) != Error::None) continue;
    if (const Status released = model::release_host(environment.model(), node); !released) return released;
  }
  return {};
}

}  // namespace clus::setup
