#include "store/etcd/etcd_owners.hpp"

#include <future>
#include <mutex>

#include "store/contain.hpp"
#include "store/etcd/lease.hpp"
#include "store/owner_id.hpp"

namespace clus::store::etcd {
namespace {

// The lease TTL: how long a machine can stall before its unfinished calls, such as CreateCluster, count as abandoned.
constexpr std::chrono::seconds kTime{10};

Bytes key_of(const std::string& id) { return Bytes(kOwners) + id; }

// An etcd lease that is granted in advance, so that creating the next owner's liveness key takes one majority round
// trip instead of two.
class SpareLease {
 public:
  explicit SpareLease(std::shared_ptr<Members> members) : members_(std::move(members)) {}

  void order() noexcept {
    (void)contain(Error::NoSystemResources, [&]() -> Status {
      const std::lock_guard lock(mutex_);
      if (!ordered_.valid()) ordered_ = std::async(std::launch::async, &Lease::grant, members_, kTime);
      return {};
    });
  }

  // Returns the spare lease, or null if there is none with enough time left.
  std::unique_ptr<Lease> take() {
    std::unique_lock lock(mutex_);
    auto ordered = std::move(ordered_);
    lock.unlock();
    if (!ordered.valid()) return nullptr;
    auto lease = ordered.get();
    return lease && (*lease)->is_fresh() ? *std::move(lease) : nullptr;
  }

 private:
  const std::shared_ptr<Members> members_;
  std::mutex mutex_;
  std::future<Result<std::unique_ptr<Lease>>> ordered_;
};

class LeaseHold final : public Owners::Hold {
 public:
  LeaseHold(std::unique_ptr<Lease> lease, std::weak_ptr<SpareLease> spare)
      : lease_(std::move(lease)), spare_(std::move(spare)) {}

  ~LeaseHold() override {
    lease_.reset();
    if (const auto spare = spare_.lock()) spare->order();
  }

 private:
  std::unique_ptr<Lease> lease_;
  const std::weak_ptr<SpareLease> spare_;
};

class EtcdOwners final : public Owners {
 public:
  explicit EtcdOwners(std::shared_ptr<Members> members) : members_(std::move(members)) {}

  Result<std::unique_ptr<Hold>> hold(const std::string& id) override {
    if (!valid_owner_id(id)) return Error::InvalidParameter;
    return contain(Error::NoSystemResources, [&]() -> Result<std::unique_ptr<Hold>> {
      auto lease = lease_with({.key = key_of(id)});
      if (!lease) return lease.error();
      return std::unique_ptr<Hold>(std::make_unique<LeaseHold>(*std::move(lease), spare_));
    });
  }

  Result<bool> held(const std::string& id) override {
    if (!valid_owner_id(id)) return Error::InvalidParameter;
    return contain(Error::NoSystemResources, [&]() -> Result<bool> {
      const auto found = members_->range({.key = key_of(id), .count_only = true});
      if (!found) return found.error();
      return found->count != 0;
    });
  }

 private:
  Result<std::unique_ptr<Lease>> lease_with(const Claim& claim) {
    if (auto spare = spare_->take()) {
      const Error error = spare->claim(claim).error();
      if (error == Error::None) return spare;
      if (error != Error::NotFound) return error;
    }
    return Lease::take(members_, claim, kTime);
  }

  const std::shared_ptr<Members> members_;
  const std::shared_ptr<SpareLease> spare_ = std::make_shared<SpareLease>(members_);
};

}  // namespace

std::unique_ptr<Owners> make_owners(std::shared_ptr<Members> members) {
  return std::make_unique<EtcdOwners>(std::move(members));
}

}  // namespace clus::store::etcd
