#pragma once
// Decides when an OCF agent that has its lock may start. The start waits for the other nodes' probes, for the end of
// this machine's own probe, and for a new resource's advised timeouts. The wait for other nodes is unlimited. A hanging
// local agent delays the start only for a while, so that the start can fail and the role can move.
//
// MachineHands keeps one StartInquiry per waiting start, in the main thread.
#include "node/runner/agent_prober.hpp"
#include "node/runner/fencer.hpp"

namespace clus::node {

struct StartInquiry {
  std::uint32_t order = 0;
  store::Revision asked = 0;  // revision of the resource's lock, which the other nodes' probes must have seen
  Millis began_ms = 0;

  // Returns nothing once the start may begin. Otherwise returns why it waits, which is empty during a usual, brief
  // wait.
  Result<std::optional<std::string>> wait_of(SiteLine& site, AgentProber& prober, Fencer& fencer,
                                             const model::Assignment& assignment, const runner::Grant& grant) const;
};

}  // namespace clus::node
