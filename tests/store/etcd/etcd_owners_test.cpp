// The lease that waits for the next owner. ../owners_test.cpp has what holds for every store.
#include <thread>

#include "../stores.hpp"
#include "store/etcd/members.hpp"

namespace clus::store::etcd {
namespace {

using namespace store::test;

class SpareLeases : public testing::Test {
 protected:
  // Lets a hold come and go, and returns the lease that is granted afterwards.
  LeaseId await_spare() {
    EXPECT_TRUE(owners_->hold("first"));
    for (const auto last = net::Clock::now() + std::chrono::milliseconds(kLong_ms); net::Clock::now() < last;) {
      const std::string leases = *etcd_.ask("/v3/lease/leases", "{}", true), field = R"("ID":")";
      if (const auto at = leases.find(field); at != std::string::npos)
        return std::stoll(leases.substr(at + field.size()));
      std::this_thread::sleep_for(std::chrono::milliseconds(5));
    }
    return 0;
  }
  Error revoke(LeaseId lease) { return etcd_.ask("/v3/lease/revoke", lease_request(lease), true).error(); }

  const std::unique_ptr<EtcdMembers> members_ = EtcdMembers::take();
  const net::Address leader_ = members_->address(members_->leader());
  Members etcd_{{leader_}};
  const std::unique_ptr<Owners> owners_ = open_etcd({leader_}).owners;
};

TEST_F(SpareLeases, carry_the_next_owner) {
  const LeaseId spare = await_spare();
  const auto hold = owners_->hold("second");
  ASSERT_TRUE(hold);
  ASSERT_EQ(revoke(spare), Error::None);
  EXPECT_FALSE(*owners_->held("second"));
}

TEST_F(SpareLeases, that_have_ended_are_replaced) {
  ASSERT_EQ(revoke(await_spare()), Error::None);
  const auto hold = owners_->hold("second");
  ASSERT_TRUE(hold);
  EXPECT_TRUE(*owners_->held("second"));
}

}  // namespace
}  // namespace clus::store::etcd
