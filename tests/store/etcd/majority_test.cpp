// A cluster without a majority: every call ends in time, and all goes on when the majority is back.
#include <thread>

#include "../stores.hpp"
#include "store/etcd/members.hpp"

namespace clus::store::test {
namespace {

// Two of three members are killed, or frozen: then they still take connections, and say nothing.
class Majority : public testing::TestWithParam<bool> {
 protected:
  void lose() {
    for (const std::size_t lost : {0u, 1u}) GetParam() ? members_->stop(lost) : members_->kill(lost);
  }
  void bring_back() {
    for (const std::size_t lost : {0u, 1u}) GetParam() ? members_->go_on(lost) : members_->start(lost);
  }

  // Runs a call that has to find that there is no majority, in time.
  template <class Call>
  static std::thread expect_no_quorum(Call call) {
    return std::thread([call] {
      const auto start = net::Clock::now();
      EXPECT_EQ(call().error(), Error::Unavailable);
      EXPECT_LT(net::Clock::now() - start, 3 * etcd::kPatience) << "while the machine is busy";
    });
  }

  const std::unique_ptr<EtcdMembers> members_ = EtcdMembers::take();
  const std::unique_ptr<Store> store_ = members_->open().store;
};
INSTANTIATE_TEST_SUITE_P(members, Majority, testing::Bool(),
                         [](const auto& row) { return std::string(row.param ? "frozen" : "killed"); });

TEST_P(Majority, that_is_lost_ends_every_call_until_it_is_back) {
  const auto watch = *store_->watch("a", {}, 0);
  put(*store_, "a", "1");
  EXPECT_EQ(watch->next(kLong_ms)->revision, 2);
  lose();

  const auto late = members_->open().store;  // has no connection on which the majority was just there
  std::thread calls[] = {
      expect_no_quorum([&] { return late->txn(put_of("a", "lost")); }),
      expect_no_quorum([&] { return late->txn({.guards = {Guard{.key = "a"}}}); }),
      expect_no_quorum([&] { return late->range({.key = "a"}); }),
      expect_no_quorum([&] { return late->compact(2); }),
      expect_no_quorum([&] { return late->watch("a", {}, 0); }),
      expect_no_quorum([&] { return watch->next(kLong_ms); }),
  };
  for (std::thread& call : calls) call.join();

  bring_back();
  members_->leader();
  EXPECT_EQ(put(*late, "a", "2"), 3);
  EXPECT_EQ(get(*store_, "a"), (Kv{"a", "2", 2, 3, 2}));
  EXPECT_EQ(watch->next(kLong_ms)->revision, 3);
}

}  // namespace
}  // namespace clus::store::test
