#pragma once
// What the start of an agent waits for once it has its lock: the other nodes' probes, the end of this machine's own,
// and the timeouts of a new resource. It waits for other nodes without a limit. An agent that hangs on this machine
// holds it up only for a while, so that the start can fail and the role move on.
//
// MachineHands has one for each such start, in the main thread.
#include "node/runner/agent_prober.hpp"
#include "node/runner/fencer.hpp"

namespace clus::node {

struct StartInquiry {
  std::uint32_t order = 0;
  store::Revision asked = 0;  // of the lock
  Millis began_ms = 0;

  // Returns nothing when the start may begin; otherwise why it waits, which is empty for the usual first moments.
  Result<std::optional<std::string>> wait_of(SiteLine& site, AgentProber& prober, Fencer& fencer,
                                             const model::Assignment& assignment, const runner::Grant& grant) const;
};

}  // namespace clus::node
