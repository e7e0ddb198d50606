#pragma once
// Detects changes of computed common properties, such as StatusInformation, for notification ports. These properties
// are not stored, so they are computed before and after each transaction, and compared.
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/properties/properties.hpp"
#include "notify/transition.hpp"

namespace clus::notify {

// The names of the computed properties that have changed, by object. The cluster itself has an empty ID.
using DerivedChanges = std::map<Id, std::vector<std::string>>;

class DerivedValues {
 public:
  // Records the current computed properties of the objects that the transaction `changes` may affect, for later
  // comparison. Call this before applying `changes` to `mirror`, the in-memory copy of the cluster.
  void expect(const Changes& changes, Mirror& mirror);

  // Returns the computed properties that have changed since expect(). Call this after the transaction has been applied.
  DerivedChanges find(const Transition& transition);

 private:
  void add_drains_with_open_result(Mirror& mirror, std::set<Id>& ids);
  void expect_dependents(const Transition& transition);

  // IDs of the nodes whose drained groups have all settled elsewhere, so that the drain's result is final.
  std::set<std::string> with_final_drain_;
  std::map<Id, std::vector<model::Value>> known_;  // the last computed properties of each object affected so far
  std::set<Id> expected_;
  // Time at which tracking began. An object's first baseline of computed properties is evaluated as of this time.
  std::optional<Millis> since_ms_;
};

// Converts an object's ID to the model::Target that property functions take. Returns nullopt for an unknown object.
std::optional<model::Target> target_of(Mirror& mirror, const Id& id);

}  // namespace clus::notify
