#include "node/runner/start_inquiry.hpp"

#include "base/log.hpp"
#include "model/look.hpp"
#include "node/host/lease_clock.hpp"

namespace clus::node {

Result<std::optional<std::string>> StartInquiry::wait_of(SiteLine& site, AgentProber& prober, const model::Duty& duty,
                                                         const runner::Grant& grant) const {
  using Wait = std::optional<std::string>;
  constexpr Millis kUsual_ms = 900, kForAnswers_ms = 30'000;
  const auto judge = [&](model::Transaction& tx) -> Result<model::ProbeVerdict> {
    if (!grant.lingers) return model::ProbeVerdict{};  // see Processes::probe()
    return model::judge_by_probes(tx, duty.cluster_id, duty.resource_id, site.self().name, asked);
  };
  const auto verdict = model::look<model::ProbeVerdict>(site.context(), duty.cluster_id, judge);
  if (!verdict) return verdict.error();
  if (!verdict->objection.empty()) return Wait(verdict->objection);
  std::string why;
  if (duty.lacks_timeouts) why = "The metadata of its agent has not been read yet.";
  if (!verdict->awaited.empty()) why = verdict->awaited + " has not yet confirmed that it does not run there.";
  if (why.empty() && !prober.make_way(grant.lock)) why = "A probe of its agent has not ended yet.";
  if (why.empty()) return Wait();
  const Millis waited_ms = boot_ms() - began_ms;
  if (waited_ms < 2 * probe_timeout_of(duty) + kForAnswers_ms) return Wait(waited_ms < kUsual_ms ? "" : why);
  log::warning("Resource \"" + duty.name + "\" waits no longer. " + why);
  return Wait();
}

}  // namespace clus::node
