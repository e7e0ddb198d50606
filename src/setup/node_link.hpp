#pragma once
// The way to the nodes: questions go out, answers and alarms come back as events of the machines. There is one for simulated
// nodes and one for the machines of a site; the simulator has its own. A link serves one setup call.
#include <string>
#include <vector>

#include "base/clock.hpp"
#include "membership/machine.hpp"

namespace clus::setup {

struct Question {
  membership::NodeIndex index = 0;      // repeated in the answer, with `ask`
  std::uint32_t ask = 0;
  std::string node;
  Phase step = Phase::ValidateNodeState;
  std::string cluster_id, attempt_id;   // for which the node is asked; it undoes nothing but this
  Millis delay_ms = 0;                  // an injected fault holds the answer back so much longer
};

class NodeLink {
 public:
  virtual ~NodeLink() = default;

  // Never blocks. The answer comes as NodeAnswered, at the latest, as NodeUnreachable, when the link gives up on it.
  virtual void ask(const Question& question) = 0;

  // `event` comes back after `delay_ms`.
  virtual void arm(const membership::Event& event, Millis delay_ms) = 0;

  // Blocks for so long, and postpones every pending event as much. A link with simulated time has nothing to do.
  virtual void pause(Millis) {}
};

// What an exported function waits on, on the caller's thread.
class WaitingLink : public NodeLink {
 public:
  virtual membership::Event next() = 0;

  // Returns whether these nodes agree to every step without delay, so that a call without faults never waits.
  virtual bool answers_at_once(const std::vector<std::string>&) const { return false; }
};

}  // namespace clus::setup
