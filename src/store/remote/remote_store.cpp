#include "store/remote/remote_store.hpp"

#include "base/following_clock.hpp"
#include "store/contain.hpp"
#include "store/remote/remote_owners.hpp"
#include "store/remote/remote_watch.hpp"
#include "store/rules.hpp"

namespace clus::store {
namespace remote {
namespace {

class RemoteStore final : public Store {
 public:
  explicit RemoteStore(std::shared_ptr<Daemons> daemons) : daemons_(std::move(daemons)) {}

  Result<TxnResult> txn(const Txn& txn) override {
    const bool changes = writes(txn);
    return contain(changes ? Error::OutcomeUnknown : Error::NotEnoughMemory, [&]() -> Result<TxnResult> {
      if (const Status valid = check(txn); !valid) return valid.error();
      auto result =
          daemons_->ask(TxnRequest{daemons_->seen(), txn}, changes ? Daemons::Kind::Change : Daemons::Kind::Repeatable);
      if (result) daemons_->see(result->revision);
      return result;
    });
  }

  Result<RangeResult> range(const Range& query, Revision at) override { return read(query, at); }

  Result<std::unique_ptr<Watch>> watch(Bytes key, Bytes end, Revision from) override {
    if (key.empty() || from < 0) return Error::InvalidParameter;
    if (from == 0) {
      const auto now = read({.key = Bytes(kNoEnd)}, 0);
      if (!now) return now.error();
      from = now->revision + 1;
    }
    return contain(Error::NotEnoughMemory, [&]() -> Result<std::unique_ptr<Watch>> {
      return make_watch(daemons_, std::move(key), std::move(end), from);
    });
  }

  Status compact(Revision revision) override {
    return contain(Error::NotEnoughMemory, [&] { return daemons_->ask(CompactRequest{revision}); }).error();
  }

  // Asks a daemon for the newest revision. If none answers, or the site was restored to an older state, each call
  // returns a new number, so that callers do not trust their caches.
  std::uint64_t change_count() const noexcept override {
    const Revision before = daemons_->seen();
    const auto now = read({.key = Bytes(kNoEnd)}, 0);
    if (!now || now->revision < before) ++unknown_;
    return static_cast<std::uint64_t>(daemons_->seen()) + unknown_;
  }

  bool is_replicated() const noexcept override { return true; }

  Result<Revision> catch_up() override {
    auto newest = contain(Error::NotEnoughMemory, [&] { return daemons_->ask(CatchUpRequest{}); });
    if (newest) daemons_->see(*newest);
    return newest;
  }

 private:
  Result<RangeResult> read(const Range& query, Revision at) const noexcept {
    auto result = contain(Error::NotEnoughMemory, [&] {
      return daemons_->ask(RangeRequest{daemons_->seen(), query, at});
    });
    if (result) daemons_->see(result->revision);
    return result;
  }

  const std::shared_ptr<Daemons> daemons_;
  mutable std::atomic<std::uint64_t> unknown_{0};
};

std::optional<ClockSetting> ask_time(Daemons& daemons) {
  if (daemons.has_just_failed()) return std::nullopt;
  const Millis asked_ms = steady_ms();
  const auto time = contain(Error::NotEnoughMemory, [&] { return daemons.ask(TimeRequest{}); });
  if (!time) return std::nullopt;
  const Millis answered_ms = steady_ms();
  return ClockSetting{time->now_ms - answered_ms, time->utc_offset_ms, answered_ms - asked_ms};
}

}  // namespace
}  // namespace remote

Opened open_remote(std::vector<net::Address> daemons, std::string certificate_file) {
  const auto shared = std::make_shared<remote::Daemons>(std::move(daemons), std::move(certificate_file));
  Opened opened;
  opened.store = std::make_unique<remote::RemoteStore>(shared);
  opened.owners = remote::make_owners(shared);
  opened.clock = std::make_unique<FollowingClock>([shared] { return remote::ask_time(*shared); });
  return opened;
}

}  // namespace clus::store
