#pragma once
// The Store through which a program reads the local replica ("copy") that this machine's daemon keeps; see replica.hpp.
// The origin is the store that is replicated.
//
// - Reads and watches use the replica's files directly. They take no lock and write nothing.
// - A read may miss recent changes from other machines, unless catch_up() precedes it.
// - A transaction that may write goes to `writes`. It returns once the replica has its revision, even if its guards
//   failed, so that the next read sees the conflicting change. If the replica does not catch up in time, a write fails
//   with OutcomeUnknown, and a rejected transaction with Unavailable.
// - Keys that the replica omits are missing in reads, watches and the guards of read-only transactions. Reads and
//   catch_up() report the revision of the last change to any other key.
// - While the replica is not current, reads, writes and watches wait. They fail with Unavailable once the daemon has
//   had no contact with the origin for kPatience_ms, so several reads of one call wait no longer than one. The daemon
//   has then died, reaches no majority, or cannot write the replica. Stores and watches resume without reopening.
// - After the daemon has reloaded the replica, watches fail with InvalidData, as after a compaction.
#include <memory>
#include <string>

#include "store/store.hpp"

namespace clus::store {

// Returns a store that reads the replica in `folder` and sends changes to `writes`. Neither the daemon nor the folder
// need exist yet. `writes` should lead to Replica::origin(), which updates the replica at once.
std::unique_ptr<Store> make_copy_store(const std::string& folder, std::shared_ptr<Store> writes);

}  // namespace clus::store
