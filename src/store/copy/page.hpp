#pragma once
// The status page of the local replica, <folder>/copy. The daemon maps it for writing, and every reader of the replica
// maps it read-only. A reader thus learns without a system call whether the replica is current and whether it has
// changed.
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <string>

#include "store/sqlite/file.hpp"
#include "store/store.hpp"

namespace clus::store {

struct CopyPage {
  static constexpr std::size_t kSize = 4096, kOriginSize = 64;
  static constexpr char kMagic[9] = "CLUSCPY1";

  char magic[8];
  char origin[kOriginSize];                              // ID of the replicated store; all zeros if unknown
  alignas(64) std::atomic<std::uint64_t> current_until;  // CopyClock time at which the replica expires
  std::atomic<std::uint64_t> count;                      // incremented whenever the replicated keys change
  std::atomic<Revision> revision;                        // the replica is complete up to this revision; 0 if no replica
  std::atomic<std::uint32_t> history;                    // incremented when the database is reloaded from scratch
  std::atomic<std::uint32_t> opened;                     // incremented when readers must reopen the database files

  // Incremented before the daemon overwrites database pages, so that lock-free readers know to retry; see CopyVfs.
  std::atomic<std::uint32_t> overwrites;
  std::atomic<std::uint32_t> wakes;  // futex word on which readers wait for a change

  // CopyClock time until which readers wait for an expired replica to become current.
  std::atomic<std::uint64_t> expected_until;
  // The daemon's heartbeat: it counts as running until this CopyClock time, even if it cannot reach etcd.
  std::atomic<std::uint64_t> running_until;
  std::atomic<Error> fault;          // why the daemon cannot write the replica; valid until `running_until`
  std::atomic<std::uint32_t> moves;  // futex word that is incremented whenever `revision` is set
  std::atomic<Revision> logged;      // last revision that changed a replicated key
};
static_assert(sizeof(CopyPage) <= CopyPage::kSize);
static_assert(std::atomic<std::uint64_t>::is_always_lock_free && std::atomic<std::uint32_t>::is_always_lock_free);

// Computes and checks the expiry times in the replica's status page. Expiry is by time alone, because a daemon that is
// dead, frozen or disconnected cannot notify its readers. Each value also identifies the machine's boot, because the
// monotonic clock restarts with each boot.
class CopyClock {
 public:
  static constexpr std::int32_t kValid_ms = 3'000;

  CopyClock();
  std::uint64_t until(std::uint32_t from_ms, std::int32_t time_ms) const noexcept;
  bool is_before(std::uint64_t until) const noexcept;
  static std::uint32_t now_ms() noexcept;  // monotonic time; wraps around

 private:
  std::uint64_t boot_;
};

// Makes the file readable for every user who can enter its folder.
void let_all_read(const std::string& path);

class CopyPageWriter {
 public:
  explicit CopyPageWriter(const std::string& path);  // reuses the existing file if it is intact
  CopyPageWriter(const CopyPageWriter&) = delete;
  CopyPageWriter& operator=(const CopyPageWriter&) = delete;
  ~CopyPageWriter();

  CopyPage* operator->() const noexcept { return page_; }
  bool is_in_place() const noexcept;  // returns false if the file was deleted or replaced
  void wake() noexcept;
  // Publishes the replica's revision, and its last revision with a change (`logged`). Wakes the threads that wait for a
  // revision, but no watches.
  void move_to(Revision logged, Revision revision) noexcept;

  std::string origin() const;
  void set_origin(const std::string& origin) noexcept;

  // Marks the replica as current for kValid_ms from `confirmed_ms`, a CopyClock time at which it was known to be up to
  // date.
  void confirm(std::uint32_t confirmed_ms) noexcept;
  void expect(std::uint32_t heard_ms) noexcept { page_->expected_until.store(clock_.until(heard_ms, kPatience_ms)); }
  void beat(Error fault) noexcept {
    page_->fault.store(fault);
    page_->running_until.store(clock_.until(CopyClock::now_ms(), CopyClock::kValid_ms));
  }
  void doubt() noexcept { page_->current_until.store(0); }

 private:
  const std::string path_;
  const File file_;
  CopyPage* page_;
  const CopyClock clock_;
};

class CopyPageReader {
 public:
  explicit CopyPageReader(std::string path);  // the page reads as all zeros while the file is missing
  CopyPageReader(const CopyPageReader&) = delete;
  CopyPageReader& operator=(const CopyPageReader&) = delete;
  ~CopyPageReader();

  const CopyPage* operator->() const noexcept { return page_; }
  bool is_current() const noexcept { return clock_.is_before(page_->current_until.load(std::memory_order_acquire)); }

  bool is_expected() const noexcept { return clock_.is_before(page_->expected_until.load()); }
  bool has_daemon() const noexcept { return clock_.is_before(page_->running_until.load()); }
  bool may_read() const noexcept;  // returns false if file permissions deny reading the page

  // Remaps the page if its file was created or replaced. The address stays the same, so other threads may read
  // meanwhile.
  void follow() noexcept;

  // Waits until the replica is current and has reached `revision`. Returns false after `limit_ms`, if the daemon is
  // gone or has been cut off for too long, or when `*given_up` is set.
  bool await(Revision revision, std::int64_t limit_ms, const std::atomic<bool>* given_up = nullptr) noexcept;

  // Returns the wake counter. Given this value, wait() sleeps until the next wake, or for at most `limit_ms`; it may
  // return early.
  std::uint32_t ticket() const noexcept { return page_->wakes.load(std::memory_order_acquire); }
  void wait(std::uint32_t ticket, std::int64_t limit_ms) const noexcept;
  void wake() const noexcept;  // wakes the threads in wait(), in all processes

 private:
  const std::string path_;
  const CopyPage* page_;
  std::atomic<std::uint64_t> file_{0};  // file_id() of the mapped file; 0 if none is mapped
  const CopyClock clock_;
};

}  // namespace clus::store
