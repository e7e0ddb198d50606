#include "store/sqlite/revision_page.hpp"

#include <algorithm>
#include <chrono>
#include <cstring>

#include "base/log.hpp"
#include "store/sqlite/failure.hpp"

namespace clus::store {
namespace {

// Written out, not only extended: a store to a page that has no place on a full disk would kill the program.
File whole_page(const std::string& path) {
  File file = File::create(path);
  if (file.size() < static_cast<std::int64_t>(SharedPage::kSize)) file.write_at_start(std::string(SharedPage::kSize, '\0'));
  return file;
}

std::uint32_t make_id() noexcept {
  const auto time = static_cast<std::uint64_t>(std::chrono::steady_clock::now().time_since_epoch().count());
  return static_cast<std::uint32_t>((time * 0x9E3779B97F4A7C15) >> 32) | 1;
}

}  // namespace

RevisionPage::RevisionPage(const std::string& path, Revision newest) : RevisionPage(path, whole_page(path), newest) {}

RevisionPage::RevisionPage(const std::string& path, const File& file, Revision newest)
    : path_(path),
      page_(file),
#if defined(_WIN32)
      events_(file),
#endif
      id_(make_id()) {
  check(newest);
}

void RevisionPage::after_fork_in_child() noexcept { id_ = make_id(); }

void RevisionPage::check(Revision newest) noexcept {
  if (std::memcmp(page_->magic, kMagic, sizeof page_->magic) != 0) {
    std::memcpy(page_->magic, kMagic, sizeof page_->magic);
    page_->polled.store(0, std::memory_order_relaxed);
  }
#if defined(_WIN32)
  page_->polled.store(1, std::memory_order_relaxed);
#endif
  if (page_->covered.load() == static_cast<std::uint64_t>(newest)) return;
  page_->covered.store(0);   // the database may be an older copy
  committed(newest);
}

RevisionPage::Move RevisionPage::committed(Revision revision) noexcept {
  const auto newest = static_cast<std::uint64_t>(revision);
  Move move{count(), 0};
  do {
    move.to = std::max(move.from + 1, newest);
  } while (!page_->count.compare_exchange_weak(move.from, move.to));
  // Second, so that whoever dies in between leaves it to the next one who looks.
  std::uint64_t covered = page_->covered.load();
  while (covered < newest && !page_->covered.compare_exchange_weak(covered, newest)) {
  }
  wake();
  return move;
}

void RevisionPage::seen(Revision revision) noexcept {
  if (page_->covered.load(std::memory_order_acquire) < static_cast<std::uint64_t>(revision)) committed(revision);
}

void RevisionPage::withdraw(Revision revision) noexcept {
  auto announced = static_cast<std::uint64_t>(revision);
  page_->announced.compare_exchange_strong(announced, 0);
}

#if defined(_WIN32)

bool RevisionPage::is_replaced() const noexcept { return false; }   // a file that is mapped stays where it is
bool RevisionPage::follow() noexcept { return false; }

void RevisionPage::wake() noexcept { events_.wake(page_->wakes.fetch_add(1)); }

void RevisionPage::wait(std::uint32_t ticket, int limit_ms) noexcept {
  const WakeEvents::Waiter waiter(events_, ticket);
  const ULONGLONG start = GetTickCount64();
  while (this->ticket() == ticket) {
    const auto left = limit_ms - static_cast<std::int64_t>(GetTickCount64() - start);
    if (left <= 0 || waiter.wait(static_cast<DWORD>(std::min<std::int64_t>(left, kPoll_ms)))) return;
  }
}

#else

bool RevisionPage::is_replaced() const noexcept { return !page_.is_of(path_); }

bool RevisionPage::follow() noexcept {
  if (!is_replaced()) return false;
  const std::uint64_t before = count();
  try {
    const std::optional<File> file = File::open(path_);
    if (!file || file->size() < static_cast<std::int64_t>(SharedPage::kSize)) return false;
    log::warning("store: " + path_ + " has been replaced");
    if (!page_.move_to(*file)) return false;
  } catch (...) {   // it is tried again
    return false;
  }
  std::uint64_t now = count();
  while (now <= before && !page_->count.compare_exchange_weak(now, before + 1)) {
  }
  return true;
}

void RevisionPage::wake() noexcept {
  page_->wakes.fetch_add(1);
  clus::store::wake(page_->wakes);
}

void RevisionPage::wait(std::uint32_t ticket, int limit_ms) noexcept {
  using namespace std::chrono;
  const auto deadline = steady_clock::now() + milliseconds(limit_ms);
  while (this->ticket() == ticket) {
    const auto left = duration_cast<microseconds>(deadline - steady_clock::now()).count();
    if (left <= 0) return;
    sleep_while(*page_, page_->wakes, ticket, left);
  }
}

#endif

}  // namespace clus::store
