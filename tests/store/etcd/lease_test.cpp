// Keys that stand as long as their holders live.
#include "store/etcd/lease.hpp"

#include <thread>

#include "../stores.hpp"

namespace clus::store::etcd {
namespace {

using namespace store::test;
using std::chrono::seconds;

class Leases : public testing::Test {
 protected:
  static Result<std::unique_ptr<Lease>> take(const net::Address& member, seconds time) {
    return Lease::take(std::make_shared<Members>(std::vector{member}), {"k", "v"}, time);
  }

  const std::unique_ptr<EtcdMembers> members_ = EtcdMembers::take();
  const std::size_t leader_ = members_->leader(), other_ = (leader_ + 1) % EtcdMembers::kCount;
  const std::unique_ptr<Store> store_ = members_->open(other_).store;
};

TEST_F(Leases, keep_their_key_beyond_their_time_and_their_leader) {
  constexpr seconds kTime{5};  // in which a busy machine lets the holder run at least once
  auto lease = take(members_->address(other_), kTime);
  ASSERT_TRUE(lease);
  members_->kill(leader_);
  std::this_thread::sleep_for(kTime + seconds(1));
  EXPECT_EQ(get(*store_, "k"), (Kv{"k", "v", 2, 2, 1}));
  EXPECT_EQ(take(members_->address(other_), kTime).error(), Error::ObjectAlreadyExists);
  (*lease).reset();
  EXPECT_FALSE(get(*store_, "k"));
}

TEST_F(Leases, of_a_holder_who_is_not_heard_end_and_are_never_taken_again) {
  Relay relay(members_->address(other_));
  const auto lease = take(relay.address(), seconds(2));
  ASSERT_TRUE(lease);
  const auto watch = *store_->watch("k", {}, 0);
  relay.rest("");
  const auto gone = watch->next(kLong_ms);
  ASSERT_TRUE(gone);
  EXPECT_EQ(gone->events.at(0).type, Event::Type::Delete);
  relay.go_on();
  std::this_thread::sleep_for(seconds(2));  // three intervals, in which the holder tries to renew
  EXPECT_FALSE((*lease)->is_fresh());
  EXPECT_FALSE(get(*store_, "k"));
}

}  // namespace
}  // namespace clus::store::etcd
