// A program without a descriptor to spare is told so, whichever file is the one too many.
#include "../few_descriptors.hpp"
#include "store/sqlite/snapshot.hpp"
#include "stores.hpp"

namespace clus::store::test {
namespace {

// Tries with one more descriptor each time, until it works.
template <class Try>
void expect_true_cause(Try&& attempt) {
  for (int left = 0; left < 50; ++left) {
    cause::forget();
    const Error error = [&] {
      const clus::test::FewDescriptors few(left);
      return attempt();
    }();
    if (error == Error::None) {
      EXPECT_GT(left, 0);
      return;
    }
    EXPECT_EQ(error, Error::NotEnoughMemory) << left << " left: " << cause::kept_for(error);
    EXPECT_TRUE(cause::kept_for(error).starts_with("This program has too many open files")) << left << " left";
  }
  ADD_FAILURE() << "it never works";
}

TEST(LackOfDescriptors, is_told_to_who_makes_a_state) {
  const Folder folder;
  int made = 0;
  expect_true_cause([&] { return open_sqlite(state_in(folder) + std::to_string(++made)).error(); });
}

TEST(LackOfDescriptors, is_told_to_who_opens_a_state_and_loses_nothing) {
  const Folder folder;
  put(*open_sqlite(state_in(folder))->store, "key", "value");
  expect_true_cause([&] { return open_sqlite(state_in(folder)).error(); });
  EXPECT_EQ(get(*open_sqlite(state_in(folder))->store, "key")->value, "value");
}

TEST(LackOfDescriptors, is_told_to_who_begins_a_setup_call) {
  const Fixture fixture("sqlite");
  expect_true_cause([&] { return fixture.opened.owners->hold("owner").error(); });
}

TEST(LackOfDescriptors, is_told_to_who_may_only_read) {
  const Folder folder;
  put(*open_sqlite(state_in(folder))->store, "key", "value");
  const StateFolder state(state_in(folder));
  expect_true_cause([&] { return contain([&]() -> Status { return read_snapshot(state), Status(); }).error(); });
}

}  // namespace
}  // namespace clus::store::test
