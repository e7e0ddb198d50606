#pragma once
// Finds node and resource names in the configured fault scenario that match no object, and so are probably typos.
// Objects come and go after the file is read, so the names are checked at the end, against the store and its change
// log. A scenario without names costs nothing.
#include <string>
#include <vector>

#include "config/config.hpp"
#include "store/store.hpp"

namespace clus::setup {

inline constexpr store::Revision kEmptyStore = 1;

// Returns a warning for each name in the scenario that no node or resource has had since revision `since`. Node names
// are not checked until a node has existed, nor resource names until a cluster has. Returns no warnings if the store
// cannot be read.
std::vector<std::string> unmatched_names(const config::Scenario& scenario, store::Store& store, store::Revision since);

// Records in the store's change log which of the scenario's nodes a failed setup call was given, so that their names do
// not count as unmatched. The call itself may have written nothing about them.
void note_nodes_asked_for(const config::Scenario& scenario, store::Store& store, const std::vector<std::string>& nodes);

// Tracks the period in which a program has the store open, to warn of scenario names that matched no object during it.
class ScenarioNames {
 public:
  ScenarioNames(const config::Scenario& scenario, store::Store& store);

  // Logs a warning for each scenario name that has matched no node or resource since this object was constructed.
  void warn_of_unmatched() noexcept;

  // Disables warn_of_unmatched(), so that the caller can warn instead. Returns the store's revision at construction, or
  // 0 if there is nothing to check.
  store::Revision hand_over();

 private:
  const config::Scenario& scenario_;
  store::Store& store_;
  store::Revision since_ = 0;
};

}  // namespace clus::setup
