#pragma once
// The stored faults that one setup call meets in its phases. The call reads them once, when it begins. It turns to the store
// again only in a phase for which it knows a fault: that one may have been cleared or used up since.
// The faults of scenario.phases follow the stored ones.
#include <deque>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "base/cluster_types.hpp"
#include "faults/fault.hpp"
#include "model/transaction.hpp"

namespace clus::setup {

class PhaseFaults {
 public:
  PhaseFaults() = default;  // none

  // Reads one key. `call` is faults::kCreate or one of its kin. `cluster` is the name for a create, and else the id.
  static Result<PhaseFaults> read(model::Context context, std::string_view call, const std::string& cluster,
                                  const std::vector<faults::Fault>& scenario);

  // Returns whether read() would find no stored fault for a create, within a transaction over keys::kSeq.
  static bool has_none_for_create(model::Transaction& tx, const std::string& name);

  std::set<Phase> phases() const;
  const std::set<Phase>& untriggered_phases() const { return untriggered_; }  // of the scenario
  bool has_stored_delay() const { return has_stored_delay_; }                 // one has triggered

  // Returns what the faults do to a node in a phase, or without a node to the cluster. Each use of a counted fault is a commit
  // of its own. When the store fails, its error is the status, and no fault is named.
  faults::Effect meet(model::Context context, Phase phase, const std::string& node = {});

  // Does the same for a phase whose work is done before it is reported. Its next meet() returns this effect.
  faults::Effect meet_ahead(model::Context context, Phase phase);

  // Returns what meet() would, by what the call knows, and uses nothing up.
  faults::Effect foresee(Phase phase, const std::string& node = {}) const;

 private:
  faults::Applies at(Phase phase, const std::string& node) const;
  faults::Effect meet_now(model::Context context, Phase phase, const std::string& node);
  faults::Effect meet_in_store(model::Context context, Phase phase, const std::string& node);

  std::string_view call_;
  std::string cluster_;
  std::vector<faults::Fault> known_, of_scenario_;
  std::set<Phase> untriggered_;
  bool has_stored_delay_ = false;
  std::map<Phase, std::deque<faults::Effect>> met_ahead_;
};

}  // namespace clus::setup
