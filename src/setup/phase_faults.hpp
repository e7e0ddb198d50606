#pragma once
// Injects errors and delays into the phases of a setup call (docs/guides/fault-injection.md). Each call owns one
// PhaseFaults, which remembers what its trigger functions have injected.
//
// A phase checks three sources in this order. Their delays add up, and the first error ends the search.
//
//   stored faults     Their counts are in the store. The call reads them when it begins, and again only in a phase that
//                     had a fault, because another program may have cleared or consumed it.
//   scenario.phases   Configured faults, whose counts restart with each call.
//   scenario.nodes    The node's own entries, or those of "*" in a phase for which it has none. Each node has its own
//                     counts. CleanupNode also covers FailureCleanup. An entry without a phase applies to all node
//                     phases except EvictNode, and to a cleanup only if the entry has no status.
#include <deque>
#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/cluster_types.hpp"
#include "config/config.hpp"
#include "faults/fault.hpp"
#include "model/ground/transaction.hpp"

namespace clus::setup {

// The error and delay injected into one setup phase of a node or of the cluster.
struct Injection {
  faults::Effect effect{};  // the injected status and delay; a hanging node has the status NodeUnreachable

  // The last configuration key that contributed a fault, such as "scenario.nodes.N2". Empty if none did.
  std::string key{};

  Millis delay_ms() const { return effect.delay_ms.value_or(0); }
};

class PhaseFaults {
 public:
  PhaseFaults() = default;  // injects nothing

  // Loads the faults of the setup call `call`, such as faults::kCreate, from the configuration only. `scenario` must
  // outlive this object.
  PhaseFaults(std::string_view call, const config::Scenario& scenario);

  // Loads a setup call's injected faults from both the configuration and the store. `cluster` is the cluster's name for
  // CreateCluster, and otherwise its ID.
  static Result<PhaseFaults> read(model::Context context, std::string_view call, const std::string& cluster,
                                  const config::Scenario& scenario);

  // Returns whether the store has no injected phase faults for a CreateCluster of this name. `tx` must guard the global
  // sequence key, keys::kSeq.
  static bool has_none_for_create(model::Transaction& tx, const std::string& name);

  // Returns the error of a permanent configured fault that keeps `node` from joining even after CreateCluster has
  // returned, or None.
  static Error lasting_error(const config::Scenario& scenario, const std::string& node);

  // Triggers the faults injected into a node's phase, or into a cluster-wide phase if `node` is empty, and returns
  // their error and delay. If the use of a stored fault cannot be committed, returns the store's error instead.
  Injection trigger(model::Context context, Phase phase, const std::string& node = {});

  // Triggers the faults of a cluster-wide phase early, for a phase whose work is done before its progress report. The
  // next trigger() for the phase returns this result again.
  Injection trigger_ahead(model::Context context, Phase phase);

  // Triggers the faults that make `node` join late. Returns the delay from the end of CreateCluster, or 0.
  Millis trigger_return(model::Context context, const std::string& node);

  // Extends all running injected delays by the time for which the call pauses.
  void postpone(Millis pause_ms) { paused_ms_ += pause_ms; }

  // Returns the phases for which the store or scenario.phases has a fault.
  std::set<Phase> phases() const;

  // Returns the error and delay that the stored faults and scenario.phases would inject into a phase, without using up
  // a fault or rereading the store.
  faults::Effect predict(Phase phase, const std::string& node = {}) const;

  // Returns by how long injected faults would make `node` join late, without using them up or rereading the store.
  Millis predict_return(const std::string& node) const;

  // Returns how much longer injected faults keep a node from joining, if CreateCluster returns while it is in `phase`.
  Millis time_to_join(const std::string& node, Phase phase, Millis now_ms, Millis rejoin_ms) const;

  // Returns what the last trigger() for this phase and node injected.
  Injection last_injection(Phase phase, const std::string& node) const;

  // Returns sentences to append to a timeout's error text that point to the injected faults. The text begins with a
  // space, and is empty if nothing was injected.
  std::string hint_at_timeout() const;

  // Logs a warning for each scenario fault that could apply to this kind of call, but was never triggered.
  void warn_of_unreached() const;

 private:
  // The injected faults from one configuration key, such as scenario.phases, that are not yet used up.
  struct Entries {
    std::string key;
    std::vector<faults::Fault> left;
  };

  // The configured faults for one node: its own, and those for all nodes ("*"). Copied per node, so that each node uses
  // them up separately.
  struct NodeEntries {
    NodeEntries(const config::Scenario& scenario, const std::string& node);
    Entries& for_phase(Phase phase);
    Error lasting_error(std::span<const Phase> phases) const;
    faults::Effect predict(std::span<const Phase> phases) const;  // returns the phases' total delay and first error

    Entries own, of_all;
  };

  struct Triggered {
    Injection injection{};
    Millis due_ms = 0;         // when the injected delay ends, not counting the call's pauses
    Millis node_delay_ms = 0;  // the part of the injected delay that comes from scenario.nodes; it elapses last
  };

  faults::Applies at(Phase phase, const std::string& node) const;
  Triggered trigger_lists(model::Context context, Phase phase, const std::string& node);
  faults::Effect trigger_stored(model::Context context, const faults::Applies& applies);
  void trigger_entries(Entries& entries, const faults::Applies& applies, Injection& injection);

  std::string_view call_;
  std::string cluster_;
  const config::Scenario* scenario_ = nullptr;
  bool has_faults_ = false;  // whether the setup call may have an injected fault; if not, phases skip all checks

  std::vector<faults::Fault> stored_;
  Entries of_phases_;
  std::map<std::string, NodeEntries> of_nodes_;  // each node's remaining configured faults, by node name

  std::map<Phase, std::deque<Triggered>> ahead_;
  std::map<std::pair<Phase, std::string>, Triggered> last_;
  // Scenario faults that have not triggered yet, by configuration key.
  std::map<std::string, std::vector<faults::Fault>> unreached_;
  Millis paused_ms_ = 0;
  bool has_stored_delay_ = false, has_scenario_delay_ = false;  // whether a delay from each source has triggered
};

}  // namespace clus::setup
