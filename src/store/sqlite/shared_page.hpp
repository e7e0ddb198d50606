#pragma once
// The page of shared memory in <folder>/revision, mapped by every process that has the state folder open. Other copies
// of the library and 32-bit processes map it, too, so its layout is a file format: fields keep their offsets, and new
// ones start at 0.
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <string>

#include "store/sqlite/file.hpp"

namespace clus::store {

struct QueueWords {  // the shared state of one Queue of processes that wait for a lock
  alignas(64) std::atomic<std::uint32_t> next;
  std::atomic<std::uint32_t> first, beat, served, released;
  std::atomic<std::uint32_t> keeper, kept_until;
};

struct SharedPage {
  static constexpr std::size_t kSize = 4096;

  char magic[8];
  alignas(64) std::atomic<std::uint64_t> count;
  std::atomic<std::uint64_t> covered;    // newest revision that the change counter `count` includes
  std::atomic<std::uint64_t> announced;  // revision that a writer is committing, or 0
  alignas(64) std::atomic<std::uint32_t> wakes;
  std::atomic<std::uint32_t> polled;  // nonzero once a Windows process, which cannot use futexes, has mapped the page
  QueueWords writers, folder;
  // Last revision at which the table kv was known to need no layout conversion.
  alignas(64) std::atomic<std::int64_t> examined;
};
static_assert(offsetof(SharedPage, announced) == 80 && offsetof(SharedPage, writers) == 192 &&
              offsetof(SharedPage, folder) == 256 && offsetof(SharedPage, examined) == 320 &&
              sizeof(SharedPage) <= SharedPage::kSize);
static_assert(std::atomic<std::uint64_t>::is_always_lock_free && std::atomic<std::uint32_t>::is_always_lock_free);

// The poll interval of waiters that cannot be woken. They see a change after half of this time on average.
inline constexpr int kPoll_ms = 4;

// Maps the SharedPage of a revision file into this process.
class PageView {
 public:
  explicit PageView(const File& file);  // `file` must be at least SharedPage::kSize long
  PageView(const PageView&) = delete;
  PageView& operator=(const PageView&) = delete;
  ~PageView();

  SharedPage* operator->() const noexcept { return page_; }
  SharedPage& operator*() const noexcept { return *page_; }

#if !defined(_WIN32)
  // Returns whether `path` is still the mapped file. Also returns true if no file exists at `path`.
  bool is_of(const std::string& path) const noexcept;
  bool move_to(const File& file) noexcept;  // maps `file` at the same address, so other threads can keep reading
#endif

 private:
  SharedPage* page_;
#if !defined(_WIN32)
  std::atomic<std::uint64_t> inode_;
#endif
};

// The futex bitset that matches every waiter.
inline constexpr std::uint32_t kEverybody = 0xFFFF'FFFF;
// Sleeps while `word` equals `value`, for at most `limit_us`, and may return early. Only a wake() whose `who` shares a
// bit with this call's ends the sleep. Windows cannot wake other processes this way, so if any Windows process uses the
// page, the sleep lasts only a few milliseconds.
void sleep_while(const SharedPage& page, const std::atomic<std::uint32_t>& word, std::uint32_t value,
                 std::int64_t limit_us, std::uint32_t who = kEverybody) noexcept;
void wake(std::atomic<std::uint32_t>& word, std::uint32_t who = kEverybody) noexcept;

}  // namespace clus::store
