// One process follows what another does: it is told of every change once, and in their order.
#include <gtest/gtest.h>

#include "../files.hpp"
#include "../slow.hpp"
#include "guest.hpp"
#include "linked_api.hpp"
#include "measure.h"

namespace clus::lifecycle {
namespace {

constexpr unsigned kKeys = 100;          // so many names tell an event from those that it could be taken for
constexpr unsigned kAtOnce = 5'000;      // changes that the writer may be ahead: what the log keeps is more
constexpr unsigned kMixed = 2'000;       // changes, where one of the two is the other system's
constexpr unsigned kAlike = test::kSlowProcesses ? 10'000 : 100'000;

struct Row {
  const char* name;
  Kind writer, follower;
  unsigned changes;
};

class Follow : public testing::TestWithParam<Row> {
 protected:
  void SetUp() override {
    const bool mixed = GetParam().writer == Kind::Foreign || GetParam().follower == Kind::Foreign;
    if (mixed && !test::has_foreign(kGuestVariable)) GTEST_SKIP() << "not applicable: it needs the Windows build: see the stage mixed.";
    state_ = test::utf8(folder_ / "state");
    set_variable("CLUSAPI_STATE_DIR", state_.c_str());
    cluster_ = create(kApi, "k", {"n1"});
    ASSERT_TRUE(cluster_) << kApi.GetLastError();
    writer_ = std::make_unique<Guest>(state_, GetParam().writer);
    follower_ = std::make_unique<Guest>(state_, GetParam().follower);
    ASSERT_EQ(writer_->ask(write(0)), "ok") << "the keys are there before: only values are written then";
    ASSERT_EQ(follower_->ask("follow k"), "ok");
  }
  void TearDown() override {
    if (cluster_) kApi.CloseCluster(cluster_);
  }

  static std::string write(unsigned count) { return "write " + std::to_string(count) + " k " + std::to_string(kKeys); }
  static std::string changes(unsigned count) { return "changes " + std::to_string(count) + " " + std::to_string(kKeys); }

  test::Folder folder_;
  std::string state_;
  HCLUSTER cluster_ = nullptr;
  std::unique_ptr<Guest> writer_, follower_;
};
INSTANTIATE_TEST_SUITE_P(guests, Follow,
                         testing::Values(Row{"native", Kind::Native, Kind::Native, kAlike},
                                         Row{"foreign_writer", Kind::Foreign, Kind::Native, kMixed},
                                         Row{"foreign_follower", Kind::Native, Kind::Foreign, kMixed}),
                         [](const auto& row) { return row.param.name; });

TEST_P(Follow, tells_every_change_once_and_in_order) {
  for (unsigned done = 0; done < GetParam().changes; done += kAtOnce) {
    const unsigned count = std::min(kAtOnce, GetParam().changes - done);
    writer_->tell(write(count));
    ASSERT_EQ(follower_->ask(changes(count)), "ok") << "after " << done << " changes";
    EXPECT_EQ(writer_->line(), "ok");
  }
  EXPECT_EQ(follower_->ask("next 0"), "error 258");
}

// It reads what the log of the store has kept for it.
TEST_P(Follow, tells_every_change_to_one_who_comes_late) {
  ASSERT_EQ(writer_->ask(write(kMixed)), "ok");
  EXPECT_EQ(follower_->ask(changes(kMixed)), "ok");
  EXPECT_EQ(follower_->ask("next 0"), "error 258");
}

}  // namespace
}  // namespace clus::lifecycle
