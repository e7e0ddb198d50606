#include <algorithm>
#include <chrono>

#include "store/sqlite/failure.hpp"
#include "store/sqlite/sqlite_store.hpp"

namespace clus::store {
namespace {

using Clock = std::chrono::steady_clock;

// A writer that died between its commit and its word to the page is noticed by looking into the database this often.
// One watch of a process looks for all: what it finds moves the count.
constexpr std::int64_t kLookAnyway_ms = 1'000;
constexpr std::int64_t kLongestSleep_ms = 60'000;
constexpr std::int64_t kLongest_ms = std::int64_t{365} * 24 * 3'600 * 1'000;

std::int64_t left_ms(Clock::time_point deadline) {
  using namespace std::chrono;
  return duration_cast<milliseconds>(deadline - Clock::now() + microseconds(999)).count();
}

}  // namespace

Result<Batch> SqliteWatch::next(std::int64_t timeout_ms) {
  return contain([&] { return wait(timeout_ms); });
}

Result<Batch> SqliteWatch::wait(std::int64_t timeout_ms) {
  const auto deadline = Clock::now() + std::chrono::milliseconds(std::min(timeout_ms, kLongest_ms));
  for (;;) {
    const std::uint64_t count = core_->page().count();   // before looking: what comes after wakes us
    if (cancelled_.load()) return Error::Aborted;
    const Revision before = position_;
    auto found = core_->look({key_, end_}, position_, generation_);
    if (!found || !found->events.empty()) return found;
    if (position_ != before) continue;   // there may be more
    const std::int64_t left = left_ms(deadline);
    if (left <= 0 || interrupted_.exchange(false)) return Error::WaitTimeout;
    sleep(count, std::min(left, kLongestSleep_ms));
  }
}

// The ticket also moves when another watch is woken. The count moves only with the state.
void SqliteWatch::sleep(std::uint64_t count, std::int64_t limit_ms) {
  RevisionPage& page = core_->page();
  std::uint32_t ticket = 0;
  bool is_time_to_look = false;
  const auto is_over = [&] {
    ticket = page.ticket();
    return is_time_to_look || cancelled_.load() || interrupted_.load() || page.count() != count;
  };
  const auto on_page = [&](std::int64_t left) {
    page.wait(ticket, static_cast<int>(std::min(left, kLookAnyway_ms)));
    is_time_to_look = page.ticket() == ticket;
  };
  core_->sleepers().wait(place_, limit_ms, std::cref(is_over), std::cref(on_page));
}

void SqliteWatch::wake() {
  if (core_->sleepers().nudge(place_)) core_->page().wake();
}

void SqliteWatch::interrupt() {
  interrupted_.store(true);
  wake();
}

void SqliteWatch::cancel() {
  cancelled_.store(true);
  wake();
}

}  // namespace clus::store
