#pragma once
// <folder>/revision: one page in the memory of every process that has the state open. Older copies of the library and those
// of 32 bits map it, too, so its layout is a file format: fields keep their places, and new ones are 0 at first.
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <string>

#include "store/sqlite/file.hpp"

namespace clus::store {

struct QueueWords {  // see Queue
  alignas(64) std::atomic<std::uint32_t> next;
  std::atomic<std::uint32_t> first, beat, served, released;
  std::atomic<std::uint32_t> keeper, kept_until;
};

struct SharedPage {
  static constexpr std::size_t kSize = 4096;

  char magic[8];
  alignas(64) std::atomic<std::uint64_t> count;
  std::atomic<std::uint64_t> covered;    // revision of the database that the count speaks for
  std::atomic<std::uint64_t> announced;  // revision that a writer is committing; 0: none
  alignas(64) std::atomic<std::uint32_t> wakes;
  std::atomic<std::uint32_t> polled;  // not 0: a process that polls has the page
  QueueWords writers, folder;
  alignas(64) std::atomic<std::int64_t> examined;  // at this revision the table needed no other layout
};
static_assert(offsetof(SharedPage, announced) == 80 && offsetof(SharedPage, writers) == 192 &&
              offsetof(SharedPage, folder) == 256 && offsetof(SharedPage, examined) == 320 &&
              sizeof(SharedPage) <= SharedPage::kSize);
static_assert(std::atomic<std::uint64_t>::is_always_lock_free && std::atomic<std::uint32_t>::is_always_lock_free);

// How often those look who cannot be woken: a median of half of it passes until they see a change.
inline constexpr int kPoll_ms = 4;

// A mapping of it.
class PageView {
 public:
  explicit PageView(const File& file);  // which has the whole page
  PageView(const PageView&) = delete;
  PageView& operator=(const PageView&) = delete;
  ~PageView();

  SharedPage* operator->() const noexcept { return page_; }
  SharedPage& operator*() const noexcept { return *page_; }

#if !defined(_WIN32)
  bool is_of(const std::string& path) const noexcept;  // also when there is none
  bool move_to(const File& file) noexcept;             // at the same address, whoever reads there meanwhile
#endif

 private:
  SharedPage* page_;
#if !defined(_WIN32)
  std::atomic<std::uint64_t> inode_;
#endif
};

// Sleeps while the word has this value, at most for the time given, and perhaps shorter. Only wakes whose `who` has a bit in
// common end it. Under Windows, and where a process under Windows takes part, nobody can be woken across processes: there it
// is a short sleep.
inline constexpr std::uint32_t kEverybody = 0xFFFF'FFFF;
void sleep_while(const SharedPage& page, const std::atomic<std::uint32_t>& word, std::uint32_t value,
                 std::int64_t limit_us, std::uint32_t who = kEverybody) noexcept;
void wake(std::atomic<std::uint32_t>& word, std::uint32_t who = kEverybody) noexcept;

}  // namespace clus::store
