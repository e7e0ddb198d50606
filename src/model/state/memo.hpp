#pragma once
// What a program remembers of large clusters from one transaction to the next. Each entry names the commit of its
// cluster for which it holds, so it does not matter which library has written since.
#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "base/sync.hpp"
#include "model/state/nodes/changed_nodes.hpp"
#include "model/state/objects/status.hpp"

namespace clus::model {

// Threads: any. Nobody waits for the mutex, which a fork may have left locked: who does not get it reads the store.
struct Memo {
  struct Index {  // see row_index.hpp
    SignedRevision commit;
    std::size_t rows = 0;
    std::map<std::string, std::set<std::string>> keys;  // by term
  };
  struct State {
    SignedRevision commit;
    GroupStatus status;
  };

  Mutex mutex;                           // of the following
  std::map<std::string, Index> indexes;  // by the prefix of the rows
  std::map<std::string, State> states;   // by the key of the group
};

// Returns the last commit of a cluster. Its revision is 0 if nothing can be remembered by it: the program has no memo,
// the cluster is no scope of the transaction, or that has failed.
inline SignedRevision commit_for_memo(Transaction& tx, const std::string& seq) {
  const store::Revision revision = tx.context().memo ? tx.revision_of(seq) : 0;
  auto signature = revision != 0 ? tx.read_bytes(seq) : std::nullopt;
  return signature ? SignedRevision{revision, *std::move(signature)} : SignedRevision{};
}

// Entries of what is gone stay until there are too many.
template <class Entry>
void remember(std::map<std::string, Entry>& entries, std::size_t most, const std::string& key, Entry entry) {
  if (entries.size() >= most && !entries.contains(key)) entries.clear();
  entries.insert_or_assign(key, std::move(entry));
}

}  // namespace clus::model
