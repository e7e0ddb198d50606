#pragma once
// A copy of a state folder in memory, in which one new cluster is built by many small changes, and then published.
//
// Others see the whole cluster or none of it. Publishing begins as CreateCluster does, with an attempt and a cluster
// that is only reserved, so any release removes the rows of a publisher that was killed. The last transaction makes
// the cluster visible and durable. It fails if the rows that the draft has changed, or what all clusters share
// (the global scope, and the addresses), have changed in the folder meanwhile.
//
// The session that buffers owns the draft and both stores. It is not shared between threads.
#include <map>
#include <string>

#include "model/transaction.hpp"
#include "store/owner.hpp"

namespace clus::model {

class Draft {
 public:
  // Fills `memory`, which is empty. InvalidState: the folder has setup calls, programs on computers, resource DLLs or
  // faults of a creation, which only work in the folder itself.
  static Result<Draft> begin(store::Store& folder, store::Owners& owners, store::Store& memory);

  // Busy: others have changed the folder. InvalidState: the draft has not exactly one new cluster.
  // The folder then has nothing of the draft.
  Status publish(store::Store& memory, Context folder, store::Owners& owners) const;

 private:
  struct Difference;
  Result<Difference> compare(store::Store& memory) const;
  store::Revision revision_of(const std::string& key) const;  // in the folder; 0: the row was missing

  std::map<std::string, store::Revision> revisions_;
  store::Generation generation_ = 0;  // of the folder
  store::Revision copied_ = 0;        // of the folder
  store::Revision filled_ = 0;        // of the memory
};

}  // namespace clus::model
