#pragma once
// The program's side of a copy that the daemon of this machine keeps, see replica.hpp.
//
//   - Reads and watches use the files of the copy, at the speed of a state folder. They take no lock and write nothing.
//   - A read may miss what other machines have changed a moment ago. After catch_up() it does not.
//   - A transaction that may change something goes to `writes`. It returns once the copy has its revision, also when its guards
//     have failed, so that the next read finds what has made them fail. When the copy does not get there in time, a change is
//     OutcomeUnknown, and one that was refused Unavailable.
//   - Keys that the copy leaves out are missing in reads and watches, and in guards of a transaction that only reads. Reads and
//     catch_up() tell the revision of the last change to the others.
//   - While the copy is not current, every function but change_count() waits. It ends with Unavailable once the daemon has not
//     heard its origin for kPatience_ms, so several reads of one call wait no longer than one. The daemon has died then, or
//     reaches no majority. Nothing has to be opened again when it is back: stores and watches go on where they were.
//   - When the daemon had to begin anew, watches end with InvalidData, like those of compacted revisions.
#include <memory>
#include <string>

#include "store/store.hpp"

namespace clus::store {

// Needs neither the daemon nor the folder yet. `writes` leads to the origin, best through Replica::origin().
std::unique_ptr<Store> make_copy_store(const std::string& folder, std::shared_ptr<Store> writes);

}  // namespace clus::store
