#include "store/copy/copy_store.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

#include "base/sleep.hpp"
#include "store/copy/reader.hpp"
#include "store/rules.hpp"
#include "store/sqlite/failure.hpp"

namespace clus::store {
namespace {

using std::chrono::milliseconds;
using Clock = std::chrono::steady_clock;

constexpr char kLate[] = "The change was sent, but the clusnode daemon of this machine did not report the result.";

class CopyWatch final : public Watch {
 public:
  CopyWatch(std::shared_ptr<CopyReader> copy, Bytes key, Bytes end, CopyReader::Position position)
      : copy_(std::move(copy)), key_(std::move(key)), end_(std::move(end)), position_(position) {}

  Result<Batch> next(std::int64_t timeout_ms) override {
    return contain([&] { return find(milliseconds(timeout_ms)); });
  }

  void interrupt() override {
    interrupted_ = true;
    wake(interrupted_);
  }
  void cancel() override {
    cancelled_ = true;
    wake(cancelled_);
  }

 private:
  Result<Batch> find(milliseconds timeout) {
    constexpr std::chrono::years kForever{1};  // caps the timeout, so that the deadline cannot overflow
    const auto deadline = Clock::now() + std::min<milliseconds>(timeout, kForever);
    for (;;) {
      // Read the wake counter before looking for changes, so that any later change ends the sleep.
      const std::uint32_t ticket = copy_->page().ticket();
      const bool is_current = copy_->await(0, &cancelled_);
      if (cancelled_) return Error::Aborted;
      if (!is_current) return copy_->why_not_current();
      const Revision before = position_.revision;
      auto found = copy_->look({key_, end_}, position_);
      if (!found || !found->events.empty()) return found;
      if (position_.revision != before) continue;  // no match in the scanned revisions; scan the next ones
      const auto left = std::chrono::ceil<milliseconds>(deadline - Clock::now());
      if (left.count() <= 0 || interrupted_.exchange(false)) return Error::WaitTimeout;
      sleep(ticket, left);
    }
  }

  // Sleeps until the replica changes, but at most for a second, so that the caller notices when the replica expires.
  void sleep(std::uint32_t ticket, milliseconds limit) {
    const auto is_over = [&] { return cancelled_ || interrupted_ || copy_->page().ticket() != ticket; };
    const auto on_page = [&](std::int64_t left_ms) { copy_->page().wait(ticket, left_ms); };
    copy_->sleepers().wait(place_, std::min<milliseconds>(limit, kLook).count(), std::cref(is_over),
                           std::cref(on_page));
  }

  // Wakes this watch's thread after the flag `reason` was set. Repeats until the thread has woken: a single wake could
  // be lost, because readers cannot change the futex word in the read-only page.
  void wake(const std::atomic<bool>& reason) {
    constexpr std::int64_t kAgain_us = 50;
    while (reason && copy_->sleepers().nudge(place_)) {
      copy_->page().wake();
      sleep_us(kAgain_us);
    }
  }

  static constexpr milliseconds kLook{1'000};

  const std::shared_ptr<CopyReader> copy_;
  const Bytes key_, end_;
  CopyReader::Position position_;
  std::atomic<bool> interrupted_{false}, cancelled_{false};
  Sleepers::Place place_;
};

class CopyStore final : public Store {
 public:
  CopyStore(const std::string& folder, std::shared_ptr<Store> writes)
      : copy_(std::make_shared<CopyReader>(folder)), writes_(std::move(writes)) {}

  Result<TxnResult> txn(const Txn& txn) override {
    return contain([&]() -> Result<TxnResult> {
      if (const Status valid = check(txn); !valid) return valid.error();
      if (!writes(txn)) return copy_->read(txn);
      copy_->require_current();  // without a current replica, the write's outcome could not be confirmed
      auto result = writes_->txn(txn);
      if (!result || copy_->await(result->revision)) return result;
      const bool may_have_changed = writes({.then = result->succeeded ? txn.then : txn.otherwise});
      return cause::keep(may_have_changed ? Error::OutcomeUnknown : Error::Unavailable, kLate);
    });
  }

  Result<RangeResult> range(const Range& query, Revision at) override {
    return contain([&]() -> Result<RangeResult> {
      if (query.key.empty()) return Error::InvalidParameter;
      return copy_->range(query, at);
    });
  }

  Result<std::unique_ptr<Watch>> watch(Bytes key, Bytes end, Revision from) override {
    return contain([&]() -> Result<std::unique_ptr<Watch>> {
      if (key.empty() || from < 0) return Error::InvalidParameter;
      const auto position = copy_->watch_from(from);
      return std::unique_ptr<Watch>(std::make_unique<CopyWatch>(copy_, std::move(key), std::move(end), position));
    });
  }

  Status compact(Revision revision) override { return writes_->compact(revision); }
  std::uint64_t change_count() const noexcept override { return copy_->change_count(); }
  bool is_replicated() const noexcept override { return true; }

  Result<Revision> catch_up() override {
    return contain([&]() -> Result<Revision> {
      copy_->require_current();
      auto newest = writes_->catch_up();
      if (!newest) return newest;
      if (!copy_->await(*newest)) return copy_->why_not_current();
      return std::min(*newest, copy_->read({.then = {Range{.key = Bytes(kNoEnd)}}}).revision);
    });
  }

 private:
  const std::shared_ptr<CopyReader> copy_;
  const std::shared_ptr<Store> writes_;
};

}  // namespace

std::unique_ptr<Store> make_copy_store(const std::string& folder, std::shared_ptr<Store> writes) {
  return std::make_unique<CopyStore>(folder, std::move(writes));
}

}  // namespace clus::store
