#pragma once
// The stored results of OCF agent probes, with which each machine checks that it is not running resources whose locks
// it does not hold.
//
// When a machine acquires a resource's lock, the other machines that may run the agent probe again, and store the
// lock's revision with the result. The lock holder can thus distinguish fresh results from stale ones. The results
// outlive the machine's lease, because a resource such as a mount does, too.
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "model/ground/transaction.hpp"

namespace clus::model {

struct AgentProbe {
  bool runs = false;            // the agent's last definite answer in this boot was "running"
  std::string trouble{};        // why the last probe failed, in whole sentences
  store::Revision answers = 0;  // revision of the resource's lock when the last probe began; identifies stale results
  bool is_unknown = false;  // a probe failed without ruling out that the resource runs, and no stop has succeeded since
  bool is_refused = false;  // the machine's allowlist does not permit the agent

  // A stop began but has not succeeded, so parts of the resource may remain even if the agent reports "not running".
  bool owes_stop = false;

  bool may_run() const { return runs || is_unknown; }
  bool operator==(const AgentProbe&) const = default;
};

struct AgentProbes {
  std::string machine{}, boot{};
  std::map<std::string, AgentProbe> by_resource{};  // keyed by resource id
  bool operator==(const AgentProbes&) const = default;
};

std::string encode_agent_probes(const AgentProbes& probes);
AgentProbes agent_probes_in(const Record& row);
// Reads a machine's probe results. Returns empty results if none are stored.
Result<AgentProbes> read_agent_probes(store::Store& store, const std::string& machine);

// Returns the probe results of the cluster's nodes, whether up or down.
std::vector<AgentProbes> agent_probes_of_nodes(Transaction& tx, const std::string& cluster_id);

// Creates an empty row of probe results for a machine that has none. Called before the machine opens its lease, so that
// other nodes wait for its probes before starting resources.
Status announce_agent_probes(store::Store& store, const std::string& machine);

// Clears the probe results of a machine that is known to be off. An empty row stays, so that other nodes wait for new
// probes before starting resources once the machine returns.
Status forget_agent_probes(store::Store& store, const std::string& machine);

// Describes a resource that may be running on `machine` outside the cluster's control, with the remedy. The text
// continues a sentence whose subject is the resource: "is running on ...".
std::string describe_stray(Transaction& tx, const std::string& machine, const AgentProbe& probe);

}  // namespace clus::model
