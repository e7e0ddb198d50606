#pragma once
// Finds the names of a scenario that match nothing. A node or a resource may come long after the file was read, and may go
// again. So the names are judged at the end, by what the store has then and by its history. A scenario without names costs
// nothing.
#include <string>
#include <vector>

#include "config/config.hpp"
#include "store/store.hpp"

namespace clus::setup {

inline constexpr store::Revision kEmptyStore = 1;

// Returns a line for each name that no node or resource of the store has had after revision `since`. Names are not judged
// while there has been no node, or no cluster, to compare them with. A store that fails yields no line.
std::vector<std::string> unmatched_names(const config::Scenario& scenario, store::Store& store, store::Revision since);

// A setup call that fails may have written nothing of its nodes. Puts those that the scenario names into the history.
void note_nodes_asked_for(const config::Scenario& scenario, store::Store& store, const std::vector<std::string>& nodes);

// The names of a scenario for as long as a program has the store open.
class ScenarioNames {
 public:
  ScenarioNames(const config::Scenario& scenario, store::Store& store);

  // Warns in the log of those that have matched nothing since this was made.
  void warn_of_unmatched() noexcept;

  // Leaves the warnings to the caller. Returns the revision at which this was made; 0: there is nothing to judge.
  store::Revision hand_over();

 private:
  const config::Scenario& scenario_;
  store::Store& store_;
  store::Revision since_ = 0;
};

}  // namespace clus::setup
