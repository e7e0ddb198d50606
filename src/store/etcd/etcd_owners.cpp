#include "store/etcd/etcd_owners.hpp"

#include "store/contain.hpp"
#include "store/etcd/lease.hpp"
#include "store/owner_id.hpp"

namespace clus::store::etcd {
namespace {

// So long may a machine stand still without losing what its callers are about to do.
constexpr std::chrono::seconds kTime{10};

Bytes key_of(const std::string& id) { return Bytes(kOwners) + id; }

class LeaseHold final : public Owners::Hold {
 public:
  explicit LeaseHold(std::unique_ptr<Lease> lease) : lease_(std::move(lease)) {}

 private:
  const std::unique_ptr<Lease> lease_;
};

class EtcdOwners final : public Owners {
 public:
  explicit EtcdOwners(std::shared_ptr<Members> members) : members_(std::move(members)) {}

  Result<std::unique_ptr<Hold>> hold(const std::string& id) override {
    if (!valid_owner_id(id)) return Error::InvalidParameter;
    return contain(Error::NoSystemResources, [&]() -> Result<std::unique_ptr<Hold>> {
      auto lease = Lease::take(members_, {.key = key_of(id)}, kTime);
      if (!lease) return lease.error();
      return std::unique_ptr<Hold>(std::make_unique<LeaseHold>(*std::move(lease)));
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
  const std::shared_ptr<Members> members_;
};

}  // namespace

std::unique_ptr<Owners> make_owners(std::shared_ptr<Members> members) {
  return std::make_unique<EtcdOwners>(std::move(members));
}

}  // namespace clus::store::etcd
