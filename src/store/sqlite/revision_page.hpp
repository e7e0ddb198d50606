#pragma once
// The part of the SharedPage that says without a system call whether the state has changed, and wakes those who wait for
// that.
//
// The count strictly increases with every acknowledged change. It is close to the revision but not the same: when the
// database was put back from an older copy the count goes on from where it was, so that nobody takes old for current.
//
// Watchers on Linux sleep on a futex in the page, and those on Windows wait for an event. Neither can wake the other, where
// Wine lets both share a state, and older copies of the library set no events. So watchers on Windows also look every few
// milliseconds, and once one of them has used the page, watchers on Linux do the same.
#include <algorithm>
#include <atomic>
#include <cstdint>

#include "store/sqlite/queue.hpp"
#include "store/store.hpp"
#if defined(_WIN32)
#include "store/sqlite/wake_events_windows.hpp"
#endif

namespace clus::store {

class RevisionPage {
 public:
  // Makes the file, and repairs it when it is short or damaged. `newest` is the database's revision; the caller holds
  // the folder's lock.
  RevisionPage(const std::string& path, Revision newest);
  RevisionPage(const RevisionPage&) = delete;
  RevisionPage& operator=(const RevisionPage&) = delete;
  ~RevisionPage() = default;

  std::uint64_t count() const noexcept { return page_->count.load(std::memory_order_acquire); }

  struct Move { std::uint64_t from, to; };      // of the count, by one process
  Move committed(Revision revision) noexcept;   // moves the count, in any case, and wakes the watchers
  void seen(Revision revision) noexcept;        // the same, if no writer has said so yet: perhaps it has died

  // A writer announces the revision that it is about to commit, while it has the database locked. That revision is
  // unfinished until the count covers it, or until the announcement is withdrawn. Older copies of the library announce nothing.
  void announce(Revision revision) noexcept { page_->announced.store(static_cast<std::uint64_t>(revision)); }
  void withdraw(Revision revision) noexcept;
  bool has_unfinished() const noexcept { return page_->announced.load() > page_->covered.load(); }

  // Sleeps until something has happened since the ticket was taken, at most for the time given; holds no lock
  // meanwhile.
  std::uint32_t ticket() const noexcept { return page_->wakes.load(std::memory_order_acquire); }
  void wait(std::uint32_t ticket, int limit_ms) noexcept;
  void wake() noexcept;

  // Somebody may have replaced the file, by one from a backup for example, and others may use that one already. follow()
  // goes on with the new file, moves the count, and returns true. One thread at a time may call it.
  bool is_replaced() const noexcept;
  bool follow() noexcept;
  void after_fork_in_child() noexcept;

  // The last revision at which somebody knew that the table needed no index. Older copies of the library leave it behind.
  // It is a hint: it may lie in the future after a failed commit, or with a database from a backup.
  Revision examined() const noexcept { return std::max<Revision>(page_->examined.load(), 1); }
  void set_examined(Revision revision) noexcept { page_->examined.store(revision); }

  Queue writers() noexcept { return Queue(*page_, page_->writers, id_); }

 private:
  static constexpr char kMagic[9] = "CLUSREV1";

  RevisionPage(const std::string& path, const File& file, Revision newest);
  void check(Revision newest) noexcept;

  const std::string path_;
  PageView page_;
#if defined(_WIN32)
  const WakeEvents events_;
#endif
  std::uint32_t id_;                        // among those who have the page
};

}  // namespace clus::store
