// SQLite's log of changes begins anew only when all of it is in the database and nobody reads it: it must get there while
// several go on writing and reading.
#include <gtest/gtest.h>

#include <thread>
#include <vector>

#include "stores.hpp"

namespace clus::store::test {
namespace {

constexpr int kStores = 4, kWrites = 1'500;
constexpr std::uintmax_t kBound = 24 << 20;  // all that is written here is four times as much

void write_and_read(Store& store, int writer) {
  for (int i = 0; i < kWrites; ++i) {
    const Txn txn{.then = {Put{"k" + std::to_string(writer), Bytes(4'000, static_cast<char>('a' + i % 26))}},
                  .durable = false};
    ASSERT_EQ(store.txn(txn).error(), Error::None);
    if (i % 4 == 0) {
      ASSERT_EQ(get(store, "k" + std::to_string((writer + 1) % kStores))->key.size(), 2u);
    }
  }
}

TEST(LogOfChanges, stays_small_while_several_write_and_read) {
  const Folder folder;
  std::vector<Opened> opened;
  for (int i = 0; i < kStores; ++i) {
    opened.push_back(*open_sqlite(state_in(folder)));
    put(*opened.back().store, "k" + std::to_string(i), "");
  }
  std::vector<std::thread> threads;
  for (int i = 0; i < kStores; ++i)
    threads.emplace_back([&, i] { write_and_read(*opened[static_cast<std::size_t>(i)].store, i); });
  for (auto& thread : threads) thread.join();
  EXPECT_LT(std::filesystem::file_size(folder / "state" / "cluster.db-wal"), kBound);
}

TEST(LogOfChanges, has_room_for_several_large_transactions_and_no_more) {
  const Folder folder;
  const Opened opened = *open_sqlite(state_in(folder));
  for (int i = 0; i < 30; ++i) put(*opened.store, "k" + std::to_string(i), Bytes(600'000, 'v'));
  const auto size = std::filesystem::file_size(folder / "state" / "cluster.db-wal");
  EXPECT_GT(size, kBound / 2);
  EXPECT_LT(size, kBound);
}

}  // namespace
}  // namespace clus::store::test
