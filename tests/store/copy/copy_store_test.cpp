// What a program meets that uses a copy.
#include <atomic>
#include <future>
#include <latch>
#include <thread>

#include "../stores.hpp"
#include "line.hpp"

namespace clus::store::test {
namespace {

class Copies : public testing::Test {
 protected:
  std::string state() const { return state_in(folder_); }

  const Folder folder_;
  const std::unique_ptr<Store> origin_ = open_memory().store;
  Line line_{*origin_};
  std::unique_ptr<Replica> replica_ = follow(line_, state());
  const std::unique_ptr<Store> copy_ = make_copy_store(state(), to(*origin_));  // past the daemon
};

TEST_F(Copies, have_a_change_when_it_returns) {
  for (int i = 0; i < 200; ++i) {
    const std::string value = std::to_string(i);
    put(*copy_, "a", value);
    EXPECT_EQ(get(*copy_, "a")->value, value);
  }
}

TEST_F(Copies, have_what_made_a_guard_fail) {
  Revision last = 0;
  for (int i = 0; i < 200; ++i) {
    const Revision made = put(*origin_, "a", std::to_string(i));
    const auto refused = copy_->txn({.guards = {Guard{.key = "a", .number = last}}, .then = {Put{"b", ""}}});
    ASSERT_TRUE(refused);
    EXPECT_FALSE(refused->succeeded);
    EXPECT_EQ(get(*copy_, "a")->mod_rev, made);
    last = made;
  }
}

TEST_F(Copies, are_behind_for_a_moment_but_catch_up_when_asked) {
  const auto from_now_on = *copy_->watch("a", {}, 0);
  line_.hold_watches();
  const Revision made = put(*origin_, "a", "1");
  EXPECT_EQ(from_now_on->next(0).error(), Error::WaitTimeout);
  std::thread later([this] {
    std::this_thread::sleep_for(std::chrono::milliseconds(100));
    line_.let_watches_go_on();
  });
  EXPECT_EQ(*copy_->catch_up(), made);
  EXPECT_EQ(from_now_on->next(0).error(), Error::None);
  later.join();
}

TEST_F(Copies, change_nothing_while_they_are_not_current) {
  line_.cut();
  while (replica_->wait(1, 0)) std::this_thread::yield();
  EXPECT_EQ(copy_->txn(put_of("a", "1")).error(), Error::Unavailable);
  EXPECT_FALSE(get(*origin_, "a"));
}

// A way to the origin for two changes. The daemon is cut off before it hears of them.
class LastChanges final : public Store {
 public:
  LastChanges(Store& origin, Line& line, Replica& replica) : origin_(origin), line_(line), replica_(replica) {}
  Result<TxnResult> txn(const Txn& txn) override {
    both_.arrive_and_wait();
    line_.cut();
    while (replica_.wait(1, 0)) std::this_thread::yield();
    return origin_.txn(txn);
  }
  Result<RangeResult> range(const Range& query, Revision at) override { return origin_.range(query, at); }
  Result<std::unique_ptr<Watch>> watch(Bytes, Bytes, Revision) override { return Error::InvalidParameter; }
  Status compact(Revision) override { return Error::InvalidParameter; }
  std::uint64_t change_count() const noexcept override { return 0; }

 private:
  Store& origin_;
  Line& line_;
  Replica& replica_;
  std::latch both_{2};
};

TEST_F(Copies, say_that_the_outcome_of_a_change_is_unknown_when_they_do_not_get_it) {
  const auto copy = make_copy_store(state(), std::make_shared<LastChanges>(*origin_, line_, *replica_));
  const Guard there{.key = "b", .number = 1};
  auto refused = std::async(std::launch::async, [&] {
    return copy->txn({.guards = {there}, .then = {Put{"a", "2"}}});
  });
  EXPECT_EQ(copy->txn({.then = {Put{"a", "1"}}}).error(), Error::OutcomeUnknown);
  EXPECT_EQ(refused.get().error(), Error::Unavailable) << "it has changed nothing";
  EXPECT_EQ(get(*origin_, "a")->value, "1");
}

TEST_F(Copies, can_be_opened_before_there_is_one) {
  const std::string later = state() + "-later";
  const auto copy = make_copy_store(later, to(*origin_));
  EXPECT_NE(copy->change_count(), copy->change_count());
  EXPECT_EQ(copy->range({.key = "a"}).error(), Error::Unavailable);
  put(*origin_, "a", "1");
  const auto replica = follow(*origin_, later);
  EXPECT_EQ(get(*copy, "a")->value, "1");
}

// The log of changes begins anew several times meanwhile, which readers do not keep from happening.
TEST_F(Copies, are_read_whole_while_their_files_are_overwritten) {
  constexpr int kKeys = 40, kRounds = 120;
  const auto round = [](int i) {
    Txn txn;
    for (int k = 0; k < kKeys; ++k)
      txn.then.emplace_back(Put{"k" + std::to_string(100 + k), std::to_string(i) + std::string(10'000, 'v')});
    return txn;
  };
  commit(*copy_, round(0));
  std::atomic<bool> stop{false};
  std::vector<std::thread> readers;
  for (int r = 0; r < 2; ++r) {
    readers.emplace_back([&] {
      const auto mine = make_copy_store(state(), to(*origin_));
      while (!stop) {
        const RangeResult all = read(*mine, {.key = "k", .end = "l"});
        ASSERT_EQ(all.kvs.size(), kKeys);
        for (const Kv& kv : all.kvs) {
          ASSERT_EQ(kv.mod_rev, all.revision);
          ASSERT_EQ(kv.value, all.kvs.front().value);
        }
      }
    });
  }
  for (int i = 1; i <= kRounds; ++i) commit(*copy_, round(i));
  stop = true;
  for (auto& reader : readers) reader.join();
}

}  // namespace
}  // namespace clus::store::test
