#pragma once
// The fault engine of setup: every injected error or delay of a phase enters a call through one of the functions
// trigger...(). Each call owns one engine, which remembers what it has injected. docs/guides/fault-injection.md
//
// A phase triggers three lists in this order. Their delays add up, and the first error ends the search.
//
//   stored faults     Their counts are in the store. The call reads them when it begins, and turns to the store again only
//                     in a phase for which it knows one: that one may have been cleared or consumed since.
//   scenario.phases   Its counts begin anew with each call.
//   scenario.nodes    The node's own entries, or in a phase for which it has none, those of "*". Each node has its own
//                     counts. They apply to every phase of a node but EvictNode, and CleanupNode covers FailureCleanup.
//                     An entry without a phase applies to all of them, but gives a cleanup no status.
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
#include "model/transaction.hpp"

namespace clus::setup {

// What the faults do to one phase of a node, or of the cluster.
struct Injection {
  faults::Effect effect{};  // `hangs`: the node is to be unreachable, and the status is NodeUnreachable
  std::string key{};  // of the last list of the scenario that added to it, as "scenario.nodes.N2"; empty: none did

  Millis delay_ms() const { return effect.delay_ms.value_or(0); }
};

class PhaseFaults {
 public:
  PhaseFaults() = default;  // injects nothing

  // Takes only the faults of the scenario, which must outlive this. `call` is faults::kCreate or one of its kin.
  PhaseFaults(std::string_view call, const config::Scenario& scenario);

  // Also reads the stored faults, from one key. `cluster` is the name for a create, and else the id.
  static Result<PhaseFaults> read(model::Context context, std::string_view call, const std::string& cluster,
                                  const config::Scenario& scenario);

  // Returns whether read() would find no stored fault for a create, within a transaction over keys::kSeq.
  static bool has_none_for_create(model::Transaction& tx, const std::string& name);

  // Returns the error with which the scenario keeps a member from joining later. Entries with a count are over by then.
  static Error lasting_error(const config::Scenario& scenario, const std::string& node);

  // Injects into a phase of a node, or without a node, of the cluster. Each use of a stored fault is a commit of its own.
  // When the store fails, its error is the status, and no fault is named.
  Injection trigger(model::Context context, Phase phase, const std::string& node = {});

  // Does the same for a phase whose work is done before it is reported. Its next trigger() returns this injection.
  Injection trigger_ahead(model::Context context, Phase phase);

  // Consumes the faults of Step::Return. Returns how long after the call the node is to come up; 0: it is not late.
  Millis trigger_return(model::Context context, const std::string& node);

  // Extends the delays that are running, because the call pauses for so long.
  void postpone(Millis pause_ms) { paused_ms_ += pause_ms; }

  // Returns the phases that stored faults and scenario.phases name.
  std::set<Phase> phases() const;

  // Returns what these two would inject, as far as the call knows, and consumes nothing.
  faults::Effect predict(Phase phase, const std::string& node = {}) const;

  // Returns what trigger_return() would, as far as the call knows, and consumes nothing.
  Millis predict_return(const std::string& node) const;

  // Returns how long a node that a create leaves in `phase` still needs to join.
  Millis time_to_join(const std::string& node, Phase phase, Millis now_ms, Millis rejoin_ms) const;

  // Returns what the last trigger() of the phase has injected.
  Injection last_injection(Phase phase, const std::string& node) const;

  // Returns what to add to the cause of a timeout, after a space; empty: nothing was injected.
  std::string hint_at_timeout() const;

  // Logs a warning for each entry of the scenario that could apply to this kind of call, and was not triggered.
  void warn_of_unreached() const;

 private:
  // A list of the scenario, without the entries that are consumed.
  struct Entries {
    std::string key;
    std::vector<faults::Fault> left;
  };

  // One node's copy of scenario.nodes.
  struct NodeEntries {
    NodeEntries(const config::Scenario& scenario, const std::string& node);
    Entries& for_phase(Phase phase);
    Error lasting_error(std::span<const Phase> phases) const;
    faults::Effect predict(std::span<const Phase> phases) const;  // all their delays, and their first error

    Entries own, of_all;
  };

  struct Triggered {
    Injection injection{};
    Millis due_ms = 0;         // when its delay ends, without the pauses of the call
    Millis node_delay_ms = 0;  // the last part of that delay, which scenario.nodes has added
  };

  faults::Applies at(Phase phase, const std::string& node) const;
  Triggered trigger_lists(model::Context context, Phase phase, const std::string& node);
  faults::Effect trigger_stored(model::Context context, const faults::Applies& applies);
  void trigger_entries(Entries& entries, const faults::Applies& applies, Injection& injection);

  std::string_view call_;
  std::string cluster_;
  const config::Scenario* scenario_ = nullptr;
  bool has_faults_ = false;  // when the call began

  std::vector<faults::Fault> stored_;
  Entries of_phases_;
  std::map<std::string, NodeEntries> of_nodes_;  // of the nodes that have triggered a phase

  std::map<Phase, std::deque<Triggered>> ahead_;
  std::map<std::pair<Phase, std::string>, Triggered> last_;
  std::map<std::string, std::vector<faults::Fault>> unreached_;  // by their keys
  Millis paused_ms_ = 0;
  bool has_stored_delay_ = false, has_scenario_delay_ = false;  // one has triggered
};

}  // namespace clus::setup
