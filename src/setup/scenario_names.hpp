#pragma once
// Finds node and resource names in the configured faults ("scenario") that match no object, and so are probably typos.
// Objects come and go while a program runs, so the names are checked at its end, against the store and its change log.
#include <string>
#include <vector>

#include "config/config.hpp"
#include "store/store.hpp"

namespace clus::setup {

inline constexpr store::Revision kEmptyStore = 1;

// Returns a warning for each name in the configured faults that no node or resource has had since revision `since`.
// Skips node names if no node has existed, and resource names if no cluster has. Empty if the store is unreadable.
std::vector<std::string> unmatched_names(const config::Scenario& scenario, store::Store& store, store::Revision since);

// Records in the store's change log the node names of a failed setup call, so that configured faults for these nodes
// are not reported as typos.
void note_nodes_asked_for(const config::Scenario& scenario, store::Store& store, const std::vector<std::string>& nodes);

// Warns of node and resource names in the configured faults that matched no object while the program had the store
// open.
class ScenarioNames {
 public:
  ScenarioNames(const config::Scenario& scenario, store::Store& store);

  // Logs a warning for each scenario name that has matched no node or resource since this object was constructed.
  void warn_of_unmatched() noexcept;

  // Makes the caller responsible for warning of unmatched names, and disables warn_of_unmatched(). Returns the store
  // revision to search from, or 0 if there is nothing to check.
  store::Revision hand_over();

 private:
  const config::Scenario& scenario_;
  store::Store& store_;
  store::Revision since_ = 0;
};

}  // namespace clus::setup
