#include "store/copy/reader.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <mutex>
#include <new>
#include <utility>

#include "base/sleep.hpp"
#include "store/descriptors.hpp"
#include "store/sqlite/failure.hpp"

namespace clus::store {
namespace {

constexpr std::int64_t kLongestWait_ms = 30'000;  // limit on waiting for a daemon that is connected but lags

constexpr char kNoDaemon[] =
    "The clusnode daemon of this machine is not running or not responding. \"clusnode status\" shows how to start it.";

constexpr char kBehind[] = "The clusnode daemon of this machine does not keep up with the other machines of the site.";

constexpr int kBusy_ms = 1'000;  // SQLite's busy timeout, for a reader whose pages keep being overwritten

// Returns an explanation if the process is out of file descriptors, otherwise null. Without a descriptor the status
// page cannot be mapped, which would look like a missing daemon.
const char* why_no_file_opens() noexcept {
  const int probe = ::open("/", O_PATH | O_CLOEXEC);
  if (probe < 0) return lack_of_descriptors(errno);
  ::close(probe);
  return nullptr;
}

}  // namespace

CopyReader::CopyReader(const std::string& folder)
    : database_(folder + "/cluster.db"), page_(folder + "/copy"), first_history_(page_->history.load()) {
  const std::lock_guard lock(g_open_stores);
  {
    const std::lock_guard files(g_open_files);
    expect_forks();
  }
  g_open_stores.add(*this);
}

CopyReader::~CopyReader() {
  const std::lock_guard lock(g_open_stores);
  g_open_stores.remove(*this);
  reader_.reset();
}

bool CopyReader::await(Revision revision, const std::atomic<bool>* given_up) noexcept {
  return page_.await(revision, kLongestWait_ms, given_up);
}

void CopyReader::require_current() {
  if (!page_.is_current() && !await(0)) throw Failure{why_not_current()};
}

Error CopyReader::why_not_current() const {
  if (!page_.may_read())
    return cause::keep(Error::AccessDenied,
                       "This user may not read the local replica, " + database_ +
                           ". Add the user to the group clusapi, or to the group that clusnode's --group has named.");
  if (const Error fault = page_->fault.load(); fault != Error::None && page_.has_daemon()) {
    return cause::keep(
        Error::Unavailable,
        "The clusnode daemon cannot write the local replica, " + database_ +
            (fault == Error::DiskFull ? ": its file system is full. Free some space there." : ". Its log says why."));
  }
  if (const char* const lack = page_.has_daemon() ? nullptr : why_no_file_opens())
    return cause::keep(Error::NotEnoughMemory, lack);
  return cause::keep(Error::Unavailable, page_.is_expected() ? kBehind : page_.has_daemon() ? kNoMajority : kNoDaemon);
}

Reader& CopyReader::reader() {
  const std::uint32_t opened = page_->opened.load();
  if (reader_ && opened_ != opened) reader_.reset();
  opened_ = opened;
  return reader_ ? *reader_ : reader_.emplace(database_, CopyVfs::reader(), kBusy_ms);
}

// Calls `body` with a Reader inside a read transaction. Retries if the daemon has meanwhile overwritten the pages being
// read, or reopened the files.
template <class Body>
auto CopyReader::in_snapshot(Body&& body) {
  constexpr std::int64_t kPause_us = 200;
  // A few reads can fail while the daemon reopens its files. More failures than this indicate a real error.
  constexpr int kFailures = 20;
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::milliseconds(kLongestWait_ms);
  for (int failures = 0;;) {
    require_current();
    const bool is_last = failures == kFailures || std::chrono::steady_clock::now() >= deadline;
    try {
      std::optional<QuietFailures> quiet;
      if (!is_last) quiet.emplace();
      const std::lock_guard lock(read_mutex_);
      Reader& reader = this->reader();
      const Transaction snapshot = reader.snapshot();
      return body(reader);
    } catch (const Failure& failure) {
      if (is_last) throw;
      if (failure.error == Error::Busy) continue;
    }
    {
      const std::lock_guard lock(read_mutex_);
      reader_.reset();
    }
    ++failures;
    sleep_us(kPause_us);
  }
}

TxnResult CopyReader::read(const Txn& txn) {
  require_current();
  TxnResult result;
  if (known(txn, result)) return result;
  return in_snapshot([&](Reader& reader) {
    const std::uint64_t count = page_->count.load();
    TxnResult found;
    found.revision = reader.newest();
    found.succeeded =
        std::all_of(txn.guards.begin(), txn.guards.end(), [&](const Guard& guard) { return reader.holds(guard); });
    const auto& branch = found.succeeded ? txn.then : txn.otherwise;
    found.responses.reserve(branch.size());
    for (const Op& op : branch) found.responses.emplace_back(reader.select(std::get<Range>(op), found.revision));
    if (txn.guards.empty() && page_->count.load() == count) {
      const std::lock_guard cache_lock(cache_mutex_);
      cache_.keep(txn.then, found, count);
    }
    return found;
  });
}

bool CopyReader::known(const Txn& txn, TxnResult& result) {
  if (!txn.guards.empty()) return false;
  const std::lock_guard lock(cache_mutex_);
  return cache_.answer(txn.then, page_->count.load(std::memory_order_acquire), result);
}

Result<RangeResult> CopyReader::range(const Range& query, Revision at) {
  if (at == 0) return std::get<RangeResult>(std::move(read({.then = {query}}).responses.front()));
  return in_snapshot([&](Reader& reader) -> Result<RangeResult> {
    const Revision reached = page_->revision.load();  // read first, so that the snapshot includes this revision
    const Revision newest = reader.newest();
    if (at >= newest && at <= std::max(newest, reached)) return reader.select(query, at);
    if (at > newest || at < reader.oldest()) return Error::InvalidData;
    return reader.select_past(query, at);
  });
}

// Returns a counter that changes with the replica's contents. While the replica is not current, each call returns a new
// number, so that callers distrust their caches.
std::uint64_t CopyReader::change_count() const noexcept {
  const std::uint64_t unknown = page_.is_current() ? unknown_.load(std::memory_order_relaxed) : ++unknown_;
  return page_->count.load(std::memory_order_acquire) + unknown;
}

// Returns the start position of a watch. Returns an invalid position if `from` lies in the future and the replica has
// been reloaded, because the store was then probably restored from a backup.
CopyReader::Position CopyReader::watch_from(Revision from) {
  require_current();
  const std::uint32_t history = page_->history.load();
  const Revision newest = page_->revision.load();
  const bool is_stale = from > newest + 1 && history != first_history_;
  return {from == 0 ? newest + 1 : from, is_stale ? history - 1 : history};
}

Result<Batch> CopyReader::look(Span span, Position& position) {
  return in_snapshot([&](Reader& reader) -> Result<Batch> {
    Revision next = position.revision;
    const bool is_known = next >= reader.oldest();
    auto batch = is_known ? reader.next_batch(span, next) : std::nullopt;
    if (!is_known || page_->history.load() != position.history) return Error::InvalidData;
    position.revision = next;
    return batch ? *std::move(batch) : Batch{};
  });
}

// Waits until no thread is reading, so that the fork happens between two reads. The child can keep the open files,
// because they have neither locks nor a file position.
void CopyReader::before_fork() noexcept {
  read_mutex_.lock();
  cache_mutex_.lock();
}

void CopyReader::after_fork_in_parent() noexcept {
  cache_mutex_.unlock();
  read_mutex_.unlock();
}

// Recreates the mutexes. The child's thread has another ID than the thread that locked them, so it cannot unlock them.
void CopyReader::after_fork_in_child() noexcept {
  new (&read_mutex_) Mutex;
  new (&cache_mutex_) Mutex;
  sleepers_.after_fork_in_child();
}

}  // namespace clus::store
