// A relay stands for a member whose disk has stalled: it answers whether it has a leader, and nothing about keys.
#include "../stores.hpp"
#include "store/etcd/members.hpp"

namespace clus::store::test {
namespace {

class StalledMember : public testing::Test {
 protected:
  StalledMember() { first_.rest("/v3/kv/"); }

  const std::unique_ptr<EtcdMembers> members_ = EtcdMembers::take();
  Relay first_{members_->address(1)}, second_{members_->address(2)};
  const std::vector<net::Address> both_{first_.address(), second_.address()};
};

TEST_F(StalledMember, is_left_for_one_that_answers) {
  etcd::Members members(both_, {.longest = std::chrono::hours(1), .is_polled = true});
  EXPECT_EQ(members.revision().error(), Error::None);
  EXPECT_EQ(members.current(), second_.address());
}

TEST_F(StalledMember, is_only_busy_while_no_other_answers) {
  second_.rest("/v3/kv/");
  etcd::StallDetector detector(std::chrono::milliseconds(0));
  for (int look = 0; look < 10; ++look) EXPECT_FALSE(detector.has_stalled(first_.address(), both_));
  second_.go_on();
  while (!detector.has_stalled(first_.address(), both_)) {
  }
}

}  // namespace
}  // namespace clus::store::test
