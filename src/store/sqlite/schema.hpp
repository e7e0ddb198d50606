#pragma once
// What is in cluster.db, and how it comes into being: it is made complete under another name and then renamed, so
// there is no half-made database, and one that is empty or not ours is damaged or somebody else's and is not touched.
//
//   kv    the newest state, in one of two layouts: see layout.hpp
//   log   all revisions that are still known, without a gap: the greatest is the store's revision, the least the one
//         up to which it is compacted. Revision 1, the empty store, changed nothing. `written` counts the bytes of
//         keys and values of all revisions so far, also of those that are forgotten: the size of the log is a difference.
#include "store/sqlite/database.hpp"
#include "store/sqlite/state_folder.hpp"

namespace clus::store {

// Makes the database when there is none. PathTooLong for SQLite. The caller holds the folder's lock.
void create_database(const StateFolder& folder, const char* vfs, int busy_limit_ms);

// Fails unless a database is ours and has the format that this library knows: DatabaseCorrupt, IncompatibleVersions.
// The numbers are its application_id and user_version.
void refuse_other_state(const std::string& path, std::int64_t application, std::int64_t version);

// A connection to an existing one, ready for use; fails as refuse_other_state() does.
class StateDatabase : public Database {
 public:
  StateDatabase(const std::string& path, const char* vfs, int busy_limit_ms);

  // Whether closing the last connection to it, in all processes, leaves the log of changes to the next one that opens
  // it, instead of bringing it into the file, which would wait for the disk.
  void leave_log_when_closed(bool leave) noexcept;

 private:
  void refuse_foreign(const std::string& path);
  void settle();
};

}  // namespace clus::store
