#pragma once
// An in-memory copy of a state folder's store, in which one new cluster is built by many small changes, and then
// published atomically.
//
// Publishing first reserves the cluster as CreateCluster does, so any library version can clean up after a killed
// publisher. A final transaction makes the cluster visible and durable. It fails if another process has meanwhile
// changed one of the same rows, the set of clusters, or the IP addresses in use.
//
// Not thread-safe. The caller owns the draft and both stores.
#include <map>
#include <string>

#include "model/ground/transaction.hpp"
#include "store/owner.hpp"

namespace clus::model {

class Draft {
 public:
  // Starts a draft by copying the state folder's store into the empty store `memory`. Fails with InvalidState if the
  // folder has state that cannot work in a copy: running setup calls, programs on simulated computers, resource DLLs or
  // injected CreateCluster faults.
  static Result<Draft> begin(store::Store& folder, store::Owners& owners, store::Store& memory);

  // Writes the new cluster from `memory` into the state folder. Fails with Busy after a conflicting change, and with
  // InvalidState unless `memory` has exactly one new cluster. After a failure, the partial cluster is rolled back.
  Status publish(store::Store& memory, Context folder, store::Owners& owners) const;

 private:
  struct Difference;
  Result<Difference> compare(store::Store& memory) const;
  // Returns the revision that the row had in the state folder at begin(), or 0 if it was missing.
  store::Revision revision_of(const std::string& key) const;

  std::map<std::string, store::Revision> revisions_;
  store::Generation generation_ = 0;  // detects that the state folder was replaced after begin()
  store::Revision copied_ = 0;        // the state folder's revision at begin()
  store::Revision filled_ = 0;        // the in-memory store's revision at begin(); newer rows are changes
};

}  // namespace clus::model
