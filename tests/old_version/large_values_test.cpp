// The table changes its layout under a released library: in a state folder, or in the copy of the site that CLUS_SITE names.
#include <cstdlib>
#include <memory>

#include "../files.hpp"
#include "program.hpp"
#include "store/sqlite/database.hpp"

namespace clus::old_version {
namespace {

class LargeValues : public testing::TestWithParam<std::string> {
 protected:
  void SetUp() override {
    if (!is_built(GetParam())) GTEST_SKIP() << "no old library: see old_version.library_" << GetParam();
    if (const char* const site = std::getenv("CLUS_SITE"))
      setenv("CLUSAPI_CONFIG", (std::string(site) + "/simulated.json").c_str(), 1);
    old_ = std::make_unique<Program>(GetParam(), state_, "old");
    ASSERT_EQ(old_->ask("create large"), "ok");
    ASSERT_EQ(old_->ask("write 5"), "ok");
  }

  bool is_indexed() const {
    const store::SqliteLibrary library;
    store::Database database(state_ + "/cluster.db", store::Database::Missing::Fail, nullptr, 60'000);
    return database.number("SELECT count(*) FROM sqlite_master WHERE type = 'index'") == 1;
  }

  const test::Folder folder_;
  const std::string state_ = test::utf8(folder_ / "state");
  std::unique_ptr<Program> old_;
};
INSTANTIATE_TEST_SUITE_P(beside, LargeValues, testing::Values("6cacc0e", "e3a016d"),
                         [](const auto& row) { return row.param; });

TEST_P(LargeValues, let_an_old_program_go_on) {
  Program today("", state_, "new");
  ASSERT_EQ(today.ask("open large"), "ok");
  old_->tell("write 50");
  ASSERT_EQ(today.ask("large first"), "ok");
  ASSERT_EQ(old_->line(), "ok");
  ASSERT_EQ(today.ask("write 5"), "ok");
  EXPECT_EQ(old_->ask("told new 5"), "ok");
  EXPECT_EQ(old_->ask("size first"), "1048576");
  EXPECT_EQ(old_->ask("large second"), "ok");
  EXPECT_EQ(today.ask("size second"), "1048576");
  EXPECT_EQ(today.ask("has old"), "55 55");
}

TEST_P(LargeValues, of_an_old_program_get_their_index_from_the_next_new_one) {
  ASSERT_EQ(old_->ask("large first"), "ok");
  ASSERT_FALSE(is_indexed());
  EXPECT_EQ(Program("", state_, "new").ask("open large"), "ok");
  EXPECT_TRUE(is_indexed());
  EXPECT_EQ(old_->ask("write 5"), "ok");
  old_.reset();
  Program later(GetParam(), state_, "later");
  ASSERT_EQ(later.ask("open large"), "ok");
  EXPECT_EQ(later.ask("has old"), "10 10");
  EXPECT_EQ(later.ask("size first"), "1048576");
}

}  // namespace
}  // namespace clus::old_version
