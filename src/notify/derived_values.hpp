#pragma once
// Finds changes of the common properties that nobody sets, such as StatusInformation. No row holds them: the model
// derives them, here from the picture before and after a transaction.
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/properties/properties.hpp"
#include "notify/transition.hpp"

namespace clus::notify {

using DerivedChanges = std::map<Id, std::vector<std::string>>;  // names of properties; the cluster has an empty id

class DerivedValues {
 public:
  // To be called while the mirror is still as it was before these changes.
  void expect(const Changes& changes, Mirror& mirror);

  // To be called afterwards.
  DerivedChanges find(const Transition& transition);

 private:
  void add_drains_with_open_result(Mirror& mirror, std::set<Id>& ids);
  void expect_dependents(const Transition& transition);

  std::set<std::string> with_final_drain_;         // the nodes whose drained groups are known to have arrived
  std::map<Id, std::vector<model::Value>> known_;  // of the objects that a change has concerned so far
  std::set<Id> expected_;
  std::optional<Millis> since_ms_;  // all other objects have the values of this time
};

// Returns what the model calls an object; nothing if the mirror has no such object.
std::optional<model::Target> target_of(Mirror& mirror, const Id& id);

}  // namespace clus::notify
