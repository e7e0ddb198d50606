#pragma once
// The daemon's access to the files of the local replica. Not thread-safe, except where noted. Errors are thrown as
// Failure; see failure.hpp.
//
//   cluster.db, cluster.db-wal   the database, in the format of a state folder
//   cluster.db-shm               SQLite's WAL index, recreated by each daemon
//   lock                         locked by the daemon that maintains the replica
//   copy                         the status page; see CopyPage
#include <atomic>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "replica/usage.hpp"
#include "store/copy/page.hpp"
#include "store/copy/vfs.hpp"
#include "store/sqlite/state_folder.hpp"
#include "store/sqlite/tables.hpp"

namespace clus::store {

class CopyWriter {
 public:
  // Locks the replica's folder, or throws Busy if another daemon has it. Anyone who can enter the folder can read the
  // replica; a missing folder is created open to all users. Keys with the prefix `left_out` are not replicated.
  CopyWriter(std::string folder, const Kept& kept, Bytes left_out = {});
  CopyWriter(const CopyWriter&) = delete;
  CopyWriter& operator=(const CopyWriter&) = delete;
  ~CopyWriter();

  const std::string& folder() const noexcept { return name_; }
  Revision revision() const noexcept { return revision_; }   // thread-safe; 0 if there is no replica yet
  Revision last_change() const noexcept { return logged_; }  // newest revision in the change log; thread-safe
  Usage usage() const;                                       // the replica's estimated size; thread-safe
  CopyPageWriter& page() noexcept { return place_->page; }
  void beat(Error fault) noexcept {
    if (place_) place_->page.beat(fault);
  }
  bool is_in_place() const noexcept { return place_->page.is_in_place(); }

  // Opens the replica's database, or creates an empty one. Discards a database that is damaged or has another format.
  // Call it again to recover from a failure, including deletion of the folder.
  void open();
  void discard() noexcept;  // deletes the database files; call open() afterwards

  // Returns whether the state is so large that a reload might not fit beside it in the file system.
  bool is_oversized() const { return usage().state.bytes > 2 * share_; }

  // Returns whether the replica is at the batch's revision, and its rows match the batch's events.
  bool has(const Batch& batch);

  // Replaces the whole contents of the replica. `next_rows` returns the new rows in chunks, and finally an empty one.
  // The change log restarts with `newest`, the changes of the new state's revision.
  void replace(const Batch& newest, const std::function<std::vector<Kv>()>& next_rows);

  // Applies the changes of the next revision. Throws InvalidData if they do not follow from the replica's state.
  void apply(const Batch& batch);
  void apply(Revision revision, const std::vector<Op>& changes);

  void forget_before(Revision revision);  // compacts the change log; a watch can still start at `revision`

 private:
  class Tables;
  struct Place {
    explicit Place(const std::string& name);
    ~Place() { page.doubt(); }
    Place(const Place&) = delete;
    Place& operator=(const Place&) = delete;

    const StateFolder folder;
    File lock;
    CopyPageWriter page;
  };

  void open_files();
  template <class Body>
  void write(Revision revision, Body&& body);
  bool keeps(std::string_view key) const noexcept { return left_out_.empty() || !key.starts_with(left_out_); }
  void pass(Revision revision) noexcept;
  std::int64_t trim(const LogMark& before, const LogMark& now);
  void publish(Revision revision, const Usage& usage) noexcept;
  void update_share();
  void shorten_log();

  const CopyVfs vfs_;
  const std::string name_;
  const Kept kept_;
  const Bytes left_out_;
  std::optional<Place> place_;  // the folder, its lock and the status page; empty only after open() has failed
  std::unique_ptr<Tables> tables_;
  BatchWriter batch_;
  std::atomic<Revision> revision_{0}, logged_{0};
  std::int64_t entries_ = 0, appended_ = 0;  // entries in the change log; entries appended by this object
  std::int64_t share_ = 0;                   // size limit in bytes for the change log, and separately for the WAL
  mutable std::mutex usage_mutex_;
  Usage usage_;
};

}  // namespace clus::store
