#pragma once
// The files of a copy as the daemon has them. One thread at a time uses them, but for what says otherwise. Failures are
// thrown, see failure.hpp.
//
//   cluster.db (-wal)   the database, as in a state folder     lock   held by the daemon that follows an origin here
//   cluster.db-shm      the index of its log, made anew        copy   see CopyPage
//                       by each daemon
#include <atomic>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "store/copy/page.hpp"
#include "store/copy/usage.hpp"
#include "store/copy/vfs.hpp"
#include "store/sqlite/state_folder.hpp"
#include "store/sqlite/tables.hpp"

namespace clus::store {

class CopyWriter {
 public:
  // Busy when another daemon has the folder. Who may enter the folder may read the copy; one that is made here is open to
  // everybody. `left_out` is as in ReplicaOptions.
  CopyWriter(std::string folder, const Kept& kept, Bytes left_out = {});
  CopyWriter(const CopyWriter&) = delete;
  CopyWriter& operator=(const CopyWriter&) = delete;
  ~CopyWriter();

  const std::string& folder() const noexcept { return name_; }
  Revision revision() const noexcept { return revision_; }   // for any thread; 0: there is no copy yet
  Revision last_change() const noexcept { return logged_; }  // likewise
  Usage usage() const;                                       // for any thread
  CopyPageWriter& page() noexcept { return place_->page; }
  void beat(Error fault) noexcept {
    if (place_) place_->page.beat(fault);
  }
  bool is_in_place() const noexcept { return place_->page.is_in_place(); }

  // Opens the database that is there, or makes an empty one. One that is damaged or of another format is thrown away. Once
  // more: begins again after a failure, also when somebody has deleted the folder.
  void open();
  void discard() noexcept;                                                // before it is opened again
  bool is_oversized() const { return usage().state.bytes > 2 * share_; }  // deleting all of it may not fit beside it

  // Whether the state is one that this batch has led to.
  bool has(const Batch& batch);

  // Puts another state into the place of this one. `next_rows` returns all of it piece by piece, and then nothing. The log
  // begins with what the newest revision has changed.
  void replace(const Batch& newest, const std::function<std::vector<Kv>()>& next_rows);

  // The next revision. InvalidData when that would not be what the origin has.
  void apply(const Batch& batch);
  void apply(Revision revision, const std::vector<Op>& changes);

  void forget_before(Revision revision);  // a watch from that revision stays possible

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
  void look_at_space();
  void shorten_log();

  const CopyVfs vfs_;
  const std::string name_;
  const Kept kept_;
  const Bytes left_out_;
  std::optional<Place> place_;  // none only after open() has failed
  std::unique_ptr<Tables> tables_;
  BatchWriter batch_;
  std::atomic<Revision> revision_{0}, logged_{0};
  std::int64_t entries_ = 0, appended_ = 0;  // of the log: how many it has, and how many were added here
  std::int64_t share_ = 0;  // of the file system: so many bytes the history may take, and as many the log of SQLite
  mutable std::mutex usage_mutex_;
  Usage usage_;
};

}  // namespace clus::store
