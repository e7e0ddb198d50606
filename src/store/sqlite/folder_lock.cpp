#include "store/sqlite/folder_lock.hpp"

#include <chrono>
#include <utility>

#include "base/sleep.hpp"
#include "store/sqlite/failure.hpp"

namespace clus::store {

namespace {

// Offsets of the main lock and of the gate, which prevents starvation.
constexpr unsigned kFolder = 0, kGate = 1;

}  // namespace

FolderLock::FolderLock(const StateFolder& folder, int limit_ms, Kind kind)
    : file_(File::create(folder.in("lock"))), kind_(kind) {
  const bool locked = try_lock() || wait(folder, limit_ms);
  leave_gate();
  if (!locked) fail(Error::Busy, "Another process keeps the state folder locked");
}

bool FolderLock::try_lock() {
  if (!gate_ && !file_.try_lock(kind_, kGate)) return false;
  gate_ = true;
  if (file_.try_lock(kind_, kFolder)) return true;
  if (kind_ == Kind::Shared) leave_gate();
  return false;
}

void FolderLock::leave_gate() noexcept {
  if (std::exchange(gate_, false)) file_.unlock(kGate);
}

bool FolderLock::wait(const StateFolder& folder, int limit_ms) {
  using namespace std::chrono;
  const auto deadline = steady_clock::now() + milliseconds(limit_ms);
  while (steady_clock::now() < deadline) {
    const std::optional<File> shared = File::open(folder.revision());
    if (shared && shared->size() >= static_cast<std::int64_t>(SharedPage::kSize)) {
      leave_gate();  // release the gate byte, or the head of the queue could never get the lock
      page_.emplace(*shared);
      return Queue(**page_, (*page_)->folder).wait_in_line(limit_ms, [this] { return try_lock(); });
    }
    sleep_us(1'000);  // poll: the revision file, which has the queue, is still being created
    if (try_lock()) return true;
  }
  return false;
}

FolderLock::~FolderLock() {
  file_.unlock();
  if (page_) Queue(**page_, (*page_)->folder).released();
}

}  // namespace clus::store
