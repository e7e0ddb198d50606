#include "node/daemon/interface_row.hpp"

#include <gtest/gtest.h>

#include "model/ground/keys.hpp"
#include "model/state/nodes/machine_interfaces.hpp"
#include "store/open.hpp"

namespace clus::node {
namespace {

class InterfaceRow : public testing::Test {
 protected:
  void put(const std::string& key, const std::string& value = "x") {
    ASSERT_TRUE(opened_.store->txn({.then = {store::Put{key, value}}}));
  }
  bool does_round_write() {
    const store::Revision before = *opened_.store->catch_up();
    publish_interfaces("n1", *opened_.store, *opened_.store);
    return *opened_.store->catch_up() != before;
  }

  store::Opened opened_ = store::open_memory();
};

TEST_F(InterfaceRow, is_written_once_when_any_machine_gets_a_runner) {
  put(model::keys::alive("n1"));
  EXPECT_FALSE(does_round_write());
  put(model::keys::shift("n2"));
  EXPECT_TRUE(does_round_write());
  EXPECT_FALSE(does_round_write());
}

TEST_F(InterfaceRow, is_kept_true_after_the_last_runner_has_gone) {
  put(model::keys::alive("n1"));
  put(model::keys::interfaces("n1"), model::encode_interfaces("n1", {{"no such", parse_ip("192.0.2.1").value(), 24}}));
  EXPECT_TRUE(does_round_write());
}

TEST_F(InterfaceRow, is_not_written_by_a_machine_that_was_taken_out) {
  put(model::keys::shift("n2"));
  EXPECT_FALSE(does_round_write());
}

}  // namespace
}  // namespace clus::node
