#pragma once
// Moves the state of a site between a store and a backup. What belongs to its machines and to running programs stays out:
// the roster, alive keys, interfaces, the keeper, owners and tickets. Failures are thrown.
#include <set>
#include <string>

#include "node/host/supplies.hpp"
#include "node/site/backup_file.hpp"

namespace clus::node {

// A page may be of nothing but large values. etcd takes a while for each, and a copy does not.
inline constexpr std::size_t kPageOfCopy = 16, kPageOfEtcd = 128;

// Writes the state at one revision, and returns that. It has all that was acknowledged before the call. Others may write
// meanwhile. `page`: so many keys are read at once.
store::Revision save_state(store::Store& store, const BackupSource& source, const Path& file, std::size_t page);

// Refuses a state that a machine with this /run and this memory cannot serve. It may have twice the limit of capacity_of().
void require_room(BackupReader& backup, const Space& run, std::int64_t memory);

// What becomes of shifts, renewals and locks. They tell what runs now only in a state that was just taken from the site.
// A shift that is forgotten stays as a closed one.
enum class Runners { Forgotten, Kept };

// Fills an empty store, in small transactions. Returns the names of the locks that it has forgotten.
std::set<std::string> load_state(BackupReader& backup, store::Store& store, Runners runners = Runners::Forgotten);

}  // namespace clus::node
