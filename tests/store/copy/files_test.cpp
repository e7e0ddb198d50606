// What keeps readers without locks from seeing pages that do not fit together.
#include <string>

#include "../stores.hpp"
#include "replica/writer.hpp"
#include "store/sqlite/failure.hpp"

namespace clus::store::test {
namespace {

class Files : public testing::Test {
 protected:
  Files() { writer_.open(); }

  void put(const std::string& key, const std::string& value) {
    writer_.apply(writer_.revision() + 1, {Put{key, value}});
  }
  void fill() {
    for (int i = 0; i < 200; ++i) put("key" + std::to_string(1'000 + i), std::string(2'000, 'v'));
  }
  void overwrite() {  // by as much as the log of changes gets long
    const std::uint32_t before = writer_.page()->overwrites;
    while (writer_.page()->overwrites == before) put("large", std::string(4 << 20, 'v'));
  }

  const Folder folder_;
  CopyWriter writer_{state_in(folder_), Kept{}};
};

TEST_F(Files, show_a_reader_the_state_that_it_began_with) {
  fill();
  Reader reader(state_in(folder_) + "/cluster.db", CopyVfs::reader(), 0);
  const Transaction snapshot = reader.snapshot();
  const Revision newest = reader.newest();
  put("key1199", "changed");
  EXPECT_EQ(reader.select({.key = "key1199"}, newest).kvs.at(0).value, std::string(2'000, 'v'));
  EXPECT_EQ(reader.newest(), newest);
}

TEST_F(Files, refuse_a_reader_what_has_been_overwritten_since_it_began) {
  fill();
  Reader reader(state_in(folder_) + "/cluster.db", CopyVfs::reader(), 0);
  {
    const Transaction snapshot = reader.snapshot();
    const Revision newest = reader.newest();
    put("key1199", "changed");
    overwrite();
    try {
      reader.select({.key = "key1199"}, newest);
      ADD_FAILURE() << "it may have been given anything";
    } catch (const Failure& failure) {
      EXPECT_EQ(failure.error, Error::Busy);
    }
  }
  const Transaction snapshot = reader.snapshot();
  EXPECT_EQ(reader.select({.key = "key1199"}, reader.newest()).kvs.at(0).value, "changed");
}

TEST_F(Files, refuse_a_reader_that_has_opened_them_before_the_daemon_did) {
  Reader reader(state_in(folder_) + "/cluster.db", CopyVfs::reader(), 0);
  writer_.open();
  EXPECT_THROW(reader.newest(), Failure);
}

TEST_F(Files, are_only_read_by_any_other_sqlite) {
  fill();
  Database other(state_in(folder_) + "/cluster.db", Database::Missing::Fail, nullptr, 0);
  EXPECT_EQ(other.number("SELECT count(*) FROM kv"), 200);
  EXPECT_THROW(other.exec("DELETE FROM kv"), Failure);
}

}  // namespace
}  // namespace clus::store::test
