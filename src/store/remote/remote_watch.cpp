#include "store/remote/remote_watch.hpp"

#include <algorithm>

#include "base/sleep.hpp"
#include "store/contain.hpp"

namespace clus::store::remote {
namespace {

class RemoteWatch final : public Watch {
 public:
  RemoteWatch(std::shared_ptr<Daemons> daemons, Bytes key, Bytes end, Revision from)
      : daemons_(std::move(daemons)), key_(std::move(key)), end_(std::move(end)), position_(from) {}

  Result<Batch> next(std::int64_t timeout_ms) override {
    return contain(Error::NotEnoughMemory, [&] { return find(timeout_ms); });
  }
  void interrupt() override { wake(interrupted_); }
  void cancel() override { wake(cancelled_); }

 private:
  using Clock = std::chrono::steady_clock;

  Result<Batch> find(std::int64_t timeout_ms) {
    for (const auto start = Clock::now();;) {
      if (cancelled_) return Error::Aborted;
      if (taken_ < found_.size()) return std::move(found_[taken_++]);
      if (const Status fetched = fetch_changes(); !fetched) return fetched.error();
      if (!found_.empty()) continue;
      const auto left_ms = timeout_ms - std::chrono::floor<std::chrono::milliseconds>(Clock::now() - start).count();
      if (left_ms <= 0 || interrupted_.exchange(false)) return Error::WaitTimeout;
      sleep(left_ms);
    }
  }

  Status fetch_changes() {
    auto changes = daemons_->ask(ChangesRequest{daemons_->seen(), key_, end_, position_});
    if (!changes) return changes.error();
    found_ = std::move(changes->batches);
    taken_ = 0;
    position_ = changes->next;
    if (!found_.empty()) daemons_->see(found_.back().revision);
    return {};
  }

  // Waits until there may be new changes, or at most until the daemon's next heartbeat. Reuses a WaitRequest that is
  // still outstanding from an earlier call. Ignores errors, because the next poll reports them.
  void sleep(std::int64_t limit_ms) {
    constexpr std::int64_t kAfterFailure_ms = 50;
    if (line_.channel && !daemons_->is_current(line_)) use({});
    Error error = waits_ ? Error::None : ask_to_be_woken();
    if (error == Error::None && (cancelled_ || interrupted_)) return;
    if (error == Error::None) error = line_.channel->receive(std::min(limit_ms, kSilence_ms));
    const bool is_silent = error == Error::WaitTimeout && limit_ms >= kSilence_ms && !cancelled_ && !interrupted_;
    if (error == Error::None) {
      waits_ = false;
    } else if (is_silent || (error != Error::WaitTimeout && error != Error::IoPending)) {
      use({});
      sleep_us(std::min(limit_ms, kAfterFailure_ms) * 1'000);
    }
  }

  Error ask_to_be_woken() {
    if (!line_.channel) {
      auto line = daemons_->take();
      if (!line) return line.error();
      use(*std::move(line));
    }
    const std::string body = to_wire(WaitRequest{position_});
    const Error error = line_.channel->send(WaitRequest::kTarget, body.data(), body.size(), kSilence_ms);
    waits_ = error == Error::None;
    return error;
  }

  void use(Daemons::Line line) {
    const std::lock_guard lock(mutex_);
    line_ = std::move(line);
    waits_ = false;
  }

  void wake(std::atomic<bool>& reason) {
    reason = true;
    const std::lock_guard lock(mutex_);
    if (line_.channel) line_.channel->wake();
  }

  const std::shared_ptr<Daemons> daemons_;
  const Bytes key_, end_;
  Revision position_;
  std::vector<Batch> found_;
  std::size_t taken_ = 0;
  Mutex mutex_;  // guards changes of line_ against wake() from another thread
  Daemons::Line line_;
  bool waits_ = false;  // whether a WaitRequest is outstanding on line_
  std::atomic<bool> interrupted_{false}, cancelled_{false};
};

}  // namespace

std::unique_ptr<Watch> make_watch(std::shared_ptr<Daemons> daemons, Bytes key, Bytes end, Revision from) {
  return std::make_unique<RemoteWatch>(std::move(daemons), std::move(key), std::move(end), from);
}

}  // namespace clus::store::remote
