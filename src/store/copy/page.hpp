#pragma once
// <folder>/copy: one page in the memory of the daemon, which writes it, and of every reader of the copy, which cannot. So a
// reader learns without a system call whether the copy is current and whether it has changed.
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
  char origin[kOriginSize];                              // what the database is a copy of; zeros: not known
  alignas(64) std::atomic<std::uint64_t> current_until;  // see CopyClock
  std::atomic<std::uint64_t> count;                      // moves with every change
  std::atomic<Revision> revision;                        // up to which the database has all; 0: there is none
  std::atomic<std::uint32_t> history;     // moves when the database goes on from another state than it had
  std::atomic<std::uint32_t> opened;      // moves when the files are to be opened anew
  std::atomic<std::uint32_t> overwrites;  // moves before something is overwritten that readers may need, see CopyVfs
  std::atomic<std::uint32_t> wakes;       // readers sleep on it
  std::atomic<std::uint64_t> expected_until;  // so long readers wait for it to become current
  std::atomic<std::uint64_t> running_until;   // the daemon's own sign of life, with or without its origin
  std::atomic<Error> fault;                   // why the daemon cannot write the copy; it counts as long as that sign
  std::atomic<std::uint32_t> moves;           // with `revision`; those who wait for one sleep on it
  std::atomic<Revision> logged;  // the newest in the database's log: those after it have changed nothing of the copy
};
static_assert(sizeof(CopyPage) <= CopyPage::kSize);
static_assert(std::atomic<std::uint64_t>::is_always_lock_free && std::atomic<std::uint32_t>::is_always_lock_free);

// Until when a copy counts as current. Time alone says so: a daemon that has died, is stopped, or has lost its origin cannot
// tell its readers. The value also names the boot of the machine, since the clock begins anew with each.
class CopyClock {
 public:
  static constexpr std::int32_t kValid_ms = 3'000;

  CopyClock();
  std::uint64_t until(std::uint32_t from_ms, std::int32_t time_ms) const noexcept;
  bool is_before(std::uint64_t until) const noexcept;
  static std::uint32_t now_ms() noexcept;  // goes round

 private:
  std::uint64_t boot_;
};

// Permits reading the file to all who may enter its folder.
void let_all_read(const std::string& path);

class CopyPageWriter {
 public:
  explicit CopyPageWriter(const std::string& path);  // goes on with the file that is there, if it is whole
  CopyPageWriter(const CopyPageWriter&) = delete;
  CopyPageWriter& operator=(const CopyPageWriter&) = delete;
  ~CopyPageWriter();

  CopyPage* operator->() const noexcept { return page_; }
  bool is_in_place() const noexcept;  // false: somebody has deleted or replaced the file
  void wake() noexcept;
  void move_to(Revision logged, Revision revision) noexcept;  // wakes only those who wait for a revision

  std::string origin() const;
  void set_origin(const std::string& origin) noexcept;

  // The copy has all that the origin had at this time of the CopyClock.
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
  explicit CopyPageReader(std::string path);  // all zeros while there is no such file
  CopyPageReader(const CopyPageReader&) = delete;
  CopyPageReader& operator=(const CopyPageReader&) = delete;
  ~CopyPageReader();

  const CopyPage* operator->() const noexcept { return page_; }
  bool is_current() const noexcept { return clock_.is_before(page_->current_until.load(std::memory_order_acquire)); }

  bool is_expected() const noexcept { return clock_.is_before(page_->expected_until.load()); }
  bool has_daemon() const noexcept { return clock_.is_before(page_->running_until.load()); }
  bool may_read() const noexcept;  // as far as the system's permissions go

  // Goes on with the file that is there now. Others may use the page meanwhile.
  void follow() noexcept;

  // Waits until the copy is current and has this revision. False: not in time, it is no longer expected, or the caller
  // has given up.
  bool await(Revision revision, std::int64_t limit_ms, const std::atomic<bool>* given_up = nullptr) noexcept;

  // Sleeps until something has happened since the ticket was taken, at most for the time given, and perhaps shorter.
  std::uint32_t ticket() const noexcept { return page_->wakes.load(std::memory_order_acquire); }
  void wait(std::uint32_t ticket, std::int64_t limit_ms) const noexcept;
  void wake() const noexcept;  // all who wait here and in other processes: they look again

 private:
  const std::string path_;
  const CopyPage* page_;
  std::atomic<std::uint64_t> file_{0};  // which one it is, as file_id() says
  const CopyClock clock_;
};

}  // namespace clus::store
