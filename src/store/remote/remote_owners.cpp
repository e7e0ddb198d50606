#include "store/remote/remote_owners.hpp"

#include "base/cause.hpp"
#include "base/sleep.hpp"
#include "store/contain.hpp"
#include "store/sqlite/fork.hpp"

#if !defined(_WIN32)
#include <unistd.h>
#endif

namespace clus::store::remote {
namespace {

class ConnectionHold final : public Owners::Hold, private ForkMember {
 public:
  ConnectionHold(std::shared_ptr<Daemons> daemons, Daemons::Line line)
      : daemons_(std::move(daemons)), line_(std::move(line)) {
    const std::lock_guard lock(g_open_stores);
#if !defined(_WIN32)
    const std::lock_guard files(g_open_files);
    expect_forks();
#endif
    g_open_stores.add(*this);
  }

  // Asks the daemon to release the lock. If no answer comes, closing the connection releases it.
  ~ConnectionHold() override {
    {
      const std::lock_guard lock(g_open_stores);
      g_open_stores.remove(*this);
    }
    if (!line_.channel || daemons_->has_just_failed()) return;
    Error error = line_.channel->send(ReleaseRequest::kTarget, "", 0, kSilence_ms);
    if (error != Error::None) return;
    do error = line_.channel->receive(kSilence_ms);
    while (error == Error::IoPending);
    if (error != Error::None || net::text_of(*line_.channel) != to_wire(Error::None)) return;
    try {
      daemons_->give_back(std::move(line_));
    } catch (const std::bad_alloc&) {
    }
  }

 private:
  // Closes the child's descriptor, so that the lock ends with the parent. Leaks the channel object, whose destructor
  // would disturb the connection that the parent still uses.
  void after_fork_in_child() noexcept override {
#if !defined(_WIN32)
    if (line_.channel) ::close(line_.channel.release()->descriptor());
#endif
  }

  const std::shared_ptr<Daemons> daemons_;
  Daemons::Line line_;
};

class RemoteOwners final : public Owners {
 public:
  explicit RemoteOwners(std::shared_ptr<Daemons> daemons) : daemons_(std::move(daemons)) {}

  Result<std::unique_ptr<Hold>> hold(const std::string& id) override {
    return contain(Error::NotEnoughMemory, [&]() -> Result<std::unique_ptr<Hold>> {
      Daemons::Line line;
      Error error = daemons_->ask(HoldRequest{id}, Daemons::Kind::Change, &line).error();
      if (error == Error::OutcomeUnknown) error = hold_again(id, line);
      if (error != Error::None) return error;
      return std::unique_ptr<Hold>(std::make_unique<ConnectionHold>(daemons_, std::move(line)));
    });
  }

  Result<bool> held(const std::string& id) override {
    return contain(Error::NotEnoughMemory, [&] { return daemons_->ask(HeldRequest{id}); });
  }

 private:
  // Retries a HoldRequest whose answer was lost. The daemon may still hold `id` for the broken connection, until it
  // notices the break.
  Error hold_again(const std::string& id, Daemons::Line& line) {
    constexpr std::int64_t kAgain_ms = 100;
    for (std::int64_t waited_ms = 0; waited_ms < kSilence_ms; waited_ms += kAgain_ms) {
      const Error error = daemons_->ask(HoldRequest{id}, Daemons::Kind::Repeatable, &line).error();
      if (error != Error::ObjectAlreadyExists) return error;
      sleep_us(kAgain_ms * 1'000);
    }
    return cause::keep(Error::Unavailable,
                       "The connection to the clusnode daemon broke as the call began. Call again.");
  }

  const std::shared_ptr<Daemons> daemons_;
};

}  // namespace

std::unique_ptr<Owners> make_owners(std::shared_ptr<Daemons> daemons) {
  return std::make_unique<RemoteOwners>(std::move(daemons));
}

}  // namespace clus::store::remote
