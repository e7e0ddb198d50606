// The cost of a request is taken from the memory that etcd allocates for it, which does not depend on the machine's load.
#include "store/etcd/read_buffer.hpp"

#include "../stores.hpp"

namespace clus::store::test {
namespace {

class LargeDeletion : public testing::Test {
 protected:
  static constexpr std::size_t kRows = 3 * kMaxOps;

  Revision add_rows() {
    for (std::size_t row = 0; row < kRows;) {
      Txn txn;
      while (txn.then.size() < kMaxOps) txn.then.emplace_back(Put{"a" + std::to_string(row++), "v"});
      commit(*store_, txn);
    }
    return revision(*store_);
  }

  double allocated_bytes(std::size_t member) const {
    constexpr std::string_view kCounter = "\ngo_memstats_alloc_bytes_total ";
    const auto deadline = net::Clock::now() + std::chrono::milliseconds(kLong_ms);
    const auto metrics = net::ask_once(members_->address(member), "/metrics", "", deadline);
    if (!metrics) throw std::runtime_error("etcd serves no metrics");
    return std::stod(metrics->body.substr(metrics->body.find(kCounter)).substr(kCounter.size()));
  }

  double bytes_of_a_write_and_a_read(std::size_t member) const {
    constexpr int kTimes = 30;
    const Opened opened = members_->open_only(member);
    revision(*opened.store);  // waits until the member has applied what came before
    const double before = allocated_bytes(member);
    for (int i = 0; i < kTimes; ++i) {
      put(*opened.store, "z", "v");
      get(*opened.store, "z");
    }
    return (allocated_bytes(member) - before) / kTimes;
  }

  const std::unique_ptr<EtcdMembers> members_ = EtcdMembers::take();
  const std::unique_ptr<Store> store_ = members_->open().store;
};

TEST_F(LargeDeletion, leaves_later_requests_cheap_on_every_member) {
  constexpr double kBufferBytes = 48 * kRows;  // two slices of Go for each row
  add_rows();
  erase(*members_->open().store, "a", "b");  // closing the store waits for its background work
  for (std::size_t member = 0; member < EtcdMembers::kCount; ++member)
    EXPECT_LT(bytes_of_a_write_and_a_read(member), kBufferBytes / 2) << "member " << member;
}

TEST_F(LargeDeletion, takes_one_revision_and_keeps_the_history_while_a_member_hangs) {
  const Revision first = put(*store_, "a", "old"), last = add_rows();
  members_->stop(members_->leader() == 1 ? 2 : 1);
  EXPECT_EQ(erase(*members_->open().store, "a", "b"), last + 1);
  EXPECT_EQ(revision(*store_), last + 1);
  EXPECT_EQ(keys_of(read(*store_, everything(), first)), "a");
}

}  // namespace
}  // namespace clus::store::test
