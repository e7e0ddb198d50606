#include "node/site/shift_rows.hpp"

#include <gtest/gtest.h>

#include "model/ground/keys.hpp"
#include "model/state/nodes/shifts.hpp"
#include "store/memory/memory_store.hpp"

namespace clus::node {
namespace {

class ShiftRows : public testing::Test {
 protected:
  ShiftRows() {
    change_roster(*site_, [](Roster& roster) {
      for (const std::string name : {"n1", "n2", "n3"}) roster.admit({.name = name, .id = name, .host = name});
    });
  }

  void put_shift(const std::string& machine, bool is_open) {
    ASSERT_TRUE(
        site_->txn({.then = {store::Put{model::keys::shift(machine), model::encode_shift({machine, "1", is_open})},
                             store::Put{model::keys::pulse(machine), ""}, store::Put{kLock, ""}}}));
  }
  bool has(const std::string& key) { return site_->range({key})->count != 0; }

  static constexpr char kLock[] = "site/lock/agent/x";
  const std::unique_ptr<store::Store> site_ = store::make_memory_store();
};

TEST_F(ShiftRows, of_a_removed_machine_stay_until_its_shift_is_closed_and_its_locks_for_good) {
  put_shift("n3", true);
  ASSERT_TRUE(site_->txn({.then = {store::Put{model::keys::interfaces("n3"), ""}}}));
  change_roster(*site_, [](Roster& roster) { roster.dismiss({.name = "n3", .id = "n3"}); });
  ASSERT_TRUE(sweep_shifts(*site_, ""));
  EXPECT_FALSE(has(model::keys::interfaces("n3")));
  EXPECT_TRUE(has(model::keys::shift("n3")) && has(model::keys::pulse("n3")));
  put_shift("n3", false);
  ASSERT_TRUE(sweep_shifts(*site_, ""));
  EXPECT_FALSE(has(model::keys::shift("n3")) || has(model::keys::pulse("n3")));
  EXPECT_TRUE(has(kLock));
}

TEST_F(ShiftRows, of_a_machine_of_the_site_go_only_when_it_wants_no_runner) {
  put_shift("n1", true);
  put_shift("n2", false);
  ASSERT_TRUE(sweep_shifts(*site_, "n1"));
  EXPECT_TRUE(has(model::keys::shift("n1")) && has(model::keys::shift("n2")));
  ASSERT_TRUE(sweep_shifts(*site_, "N2"));
  EXPECT_FALSE(has(model::keys::shift("n2")));
}

TEST_F(ShiftRows, of_a_machine_that_is_expected_back_after_a_restore_stay) {
  put_shift("n4", false);
  change_roster(*site_, [](Roster& roster) { roster.former.push_back({.name = "n4", .id = "n4", .host = "n4"}); });
  ASSERT_TRUE(sweep_shifts(*site_, ""));
  EXPECT_TRUE(has(model::keys::shift("n4")));
}

}  // namespace
}  // namespace clus::node
