// Transactions over a store that several machines share.
#include "model/ground/turn.hpp"

#include <atomic>
#include <thread>

#include "fixture.hpp"
#include "replicated_store.hpp"

namespace clus::model {
namespace {

class SeveralMachines : public testing::Test {
 protected:
  Status write(const std::string& scope = "seq") {
    return run(context_, {scope}, [](Transaction& tx) { return tx.write_bytes("a", "1"), Status(); });
  }
  std::size_t tickets() { return store_.range(store::below(std::string(keys::kTurns)), 0)->count; }

  ReplicatedStore store_;
  SystemRandom random_;
  SystemClock clock_;
  const Context context_{store_, random_, clock_};
  const std::vector<std::string> scopes_{"seq"};
};

TEST_F(SeveralMachines, confirm_the_error_of_a_change_but_not_that_of_a_read) {
  const auto find = [](Transaction& tx) -> Status { return tx.exists("a") ? Error::None : Error::NotFound; };
  store_.missed = [this] { EXPECT_TRUE(write()); };
  EXPECT_EQ(inspect(context_, scopes_, find).error(), Error::NotFound);
  EXPECT_EQ(run(context_, scopes_, find).error(), Error::None);
}

TEST_F(SeveralMachines, let_a_long_transaction_through_beside_short_ones) {
  std::atomic<bool> stops{false};
  std::thread hasty([&] {
    while (!stops) EXPECT_TRUE(write());
  });
  int runs = 0;
  EXPECT_TRUE(run(context_, scopes_, [&](Transaction& tx) -> Status {
    if (++runs > 20) return Error::Busy;
    const std::uint64_t before = store_.change_count();
    while (store_.change_count() == before && tickets() == 0)
      std::this_thread::yield();  // without a ticket it always loses
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
    tx.write_bytes("b", "1");
    return {};
  }));
  stops = true;
  hasty.join();
  EXPECT_EQ(tickets(), 0u);
}

TEST_F(SeveralMachines, give_a_reader_no_ticket_however_often_its_scope_moves) {
  int runs = 0;
  EXPECT_TRUE(inspect(context_, scopes_, [&](Transaction& tx) -> Status {
    ++runs;
    for (int i = 0; i < 5; ++i) {
      EXPECT_EQ(tickets(), 0u);
      EXPECT_TRUE(write());
      EXPECT_FALSE(tx.any("a"));
    }
    return {};
  }));
  EXPECT_EQ(runs, 1);
}

TEST_F(SeveralMachines, pass_over_a_ticket_that_is_not_used) {
  {
    Turn stalled(store_, random_, scopes_);
    ASSERT_TRUE(stalled.await(2));
    EXPECT_TRUE(write("another scope"));
    EXPECT_EQ(tickets(), 1u);
    EXPECT_TRUE(write());
    EXPECT_EQ(tickets(), 0u);
    ASSERT_TRUE(stalled.await(3));
    EXPECT_EQ(tickets(), 1u);
  }
  EXPECT_EQ(tickets(), 0u) << "one that ends without a commit gives it back";
}

}  // namespace
}  // namespace clus::model
