// Checkpoints and commits never overlap, so that the WAL-reset bug of older versions of SQLite cannot happen.
#include <gtest/gtest.h>

#include "store/sqlite/database.hpp"
#include "store/sqlite/vfs.hpp"
#include "stores.hpp"

namespace clus::store::test {
namespace {

class Checkpoint : public testing::Test {
 protected:
  void SetUp() override {
    writer_.exec("PRAGMA journal_mode = WAL; CREATE TABLE t(a); INSERT INTO t VALUES(1)");
    ASSERT_EQ(other_.number("SELECT count(*) FROM t"), 1);
  }

  // Returns how many frames of the log are in the database after a checkpoint of the other connection.
  int copied_by(int mode) {
    int copied = -1;
    sqlite3_wal_checkpoint_v2(other_.handle(), nullptr, mode, &frames_, &copied);
    return copied;
  }

  const SqliteLibrary library_;
  const Folder folder_;
  const std::string path_ = clus::test::utf8(folder_ / "test.db");
  Database writer_{path_, Database::Missing::Create, platform_vfs(), 10};
  Database other_{path_, Database::Missing::Create, platform_vfs(), 10};
  int frames_ = 0;
};

TEST_F(Checkpoint, copies_nothing_while_another_connection_writes_and_everything_afterwards) {
  writer_.exec("BEGIN IMMEDIATE; INSERT INTO t VALUES(2)");
  EXPECT_EQ(copied_by(SQLITE_CHECKPOINT_RESTART), 0);
  writer_.exec("COMMIT");
  const int copied = copied_by(SQLITE_CHECKPOINT_RESTART);
  EXPECT_GT(copied, 0);
  EXPECT_EQ(copied, frames_);
}

TEST_F(Checkpoint, that_would_let_a_commit_begin_meanwhile_copies_nothing) {
  other_.exec("INSERT INTO t VALUES(2)");  // it has had the write lock, and given it back
  EXPECT_EQ(copied_by(SQLITE_CHECKPOINT_PASSIVE), 0);
}

}  // namespace
}  // namespace clus::store::test
