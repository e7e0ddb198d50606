#include "node/runner/start_inquiry.hpp"

#include "base/log.hpp"
#include "model/hosting/probe_verdict.hpp"
#include "node/host/lease_clock.hpp"

namespace clus::node {

Result<std::optional<std::string>> StartInquiry::wait_of(SiteLine& site, AgentProber& prober, Fencer& fencer,
                                                         const model::Assignment& assignment,
                                                         const runner::Grant& grant) const {
  using Wait = std::optional<std::string>;
  constexpr Millis kUsual_ms = 900, kForOwnAgent_ms = 30'000;
  // Consult the other nodes' probes only if the resource requires fencing. Any other resource ends with its processes.
  Result<model::ProbeVerdict> verdict = model::ProbeVerdict{};
  if (grant.lingers) verdict = model::judge_by_probes(site.context(), assignment, site.self().name, asked);
  if (!verdict) return verdict.error();
  std::string fencing;
  for (const std::string& machine : verdict->lost)
    if (const std::string progress = fencer.request_for_stray(machine, assignment); !progress.empty())
      fencing = progress + ' ';
  if (!verdict->objection.empty()) return Wait(fencing + verdict->objection);
  const Millis waited_ms = boot_ms() - began_ms;
  const auto wait = [&](const std::string& why) { return Wait(waited_ms < kUsual_ms ? "" : why); };
  if (!verdict->awaited.empty()) return wait(verdict->awaited + " has not yet confirmed that it does not run there.");
  std::string why;
  if (assignment.lacks_timeouts) why = "The metadata of its agent has not been read yet.";
  if (!prober.make_way(grant.lock)) why = "A probe of its agent has not ended yet.";
  if (why.empty()) return Wait();
  if (waited_ms < probe_timeout_of(assignment) + kForOwnAgent_ms) return wait(why);
  log::warning("Resource \"" + assignment.name + "\" waits no longer. " + why);
  return Wait();
}

}  // namespace clus::node
