#pragma once
// What the OCF resource agents of a machine say about resources whose locks it does not hold. Its runner writes the row.
//
// The lock of a resource is also the question: a runner that sees a new revision of it probes again, and stores that
// revision with the result. So whoever has taken the lock can tell a fresh answer from an old one. The row outlasts the
// shift, because a mount does.
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "model/transaction.hpp"

namespace clus::model {

struct AgentProbe {
  bool runs = false;            // as the agent has last said for certain in this boot
  std::string trouble{};        // why the last probe has failed, in whole sentences
  store::Revision answers = 0;  // the revision of the lock that was known before that probe began
  bool is_unknown = false;      // a probe has failed without ruling out that it runs, and no stop has succeeded since
  bool is_refused = false;      // the allowlist lacks the agent
  bool owes_stop = false;       // a stop has begun and not succeeded, so "not running" may be true of only a part

  bool may_run() const { return runs || is_unknown; }
  bool operator==(const AgentProbe&) const = default;
};

struct AgentProbes {
  std::string machine{}, boot{};
  std::map<std::string, AgentProbe> by_resource{};  // id
  bool operator==(const AgentProbes&) const = default;
};

std::string encode_agent_probes(const AgentProbes& probes);
AgentProbes agent_probes_in(const Record& row);
Result<AgentProbes> read_agent_probes(store::Store& store, const std::string& machine);  // empty without a row

// Returns those of the cluster's nodes, up or not. A runner of 0.3.0 has none.
std::vector<AgentProbes> agent_probes_of_nodes(Transaction& tx, const std::string& cluster_id);

// Gives the machine a row if it has none. A runner does so before its shift opens, so that starts wait for its answers.
Status announce_agent_probes(store::Store& store, const std::string& machine);

// For a machine that is known to be off. The row stays, so that starts wait for its answers as soon as it is back.
Status forget_agent_probes(store::Store& store, const std::string& machine);

// Returns the end of a sentence about a resource that may run on that machine, and the remedy.
std::string describe_stray(Transaction& tx, const std::string& machine, const AgentProbe& probe);

}  // namespace clus::model
