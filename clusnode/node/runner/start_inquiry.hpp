#pragma once
// Decides when an OCF agent that has its lock may start. The start waits for the end of this machine's own probe, for a
// new resource's advised timeouts and, if it requires fencing, without limit for the other nodes' probes. A hanging
// local agent delays the start only for a while, so that the start can fail and the role can move.
//
// MachineHands keeps one StartInquiry per waiting start, in the main thread.
#include "node/runner/agent_prober.hpp"
#include "node/runner/fencer.hpp"

namespace clus::node {

struct StartInquiry {
  std::uint32_t order = 0;
  store::Revision asked = 0;  // the lock revision that requested the probes; older probe results do not count
  Millis began_ms = 0;

  // Returns nothing once the agent's start may begin. Otherwise returns the reason for the delay, as text that is empty
  // while the delay is still brief and normal.
  Result<std::optional<std::string>> wait_of(SiteLine& site, AgentProber& prober, Fencer& fencer,
                                             const model::Assignment& assignment, const runner::Grant& grant) const;
};

}  // namespace clus::node
