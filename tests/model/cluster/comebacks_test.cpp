// Nodes and the witness come back at their own times, however late somebody looks.
#include "../hosting/hosted.hpp"
#include "model/cluster/witness.hpp"
#include "model/state/objects/objects.hpp"

namespace clus::model::test {
namespace {

class Comeback : public Hosted {
 protected:
  void look_after(Millis ms, Error rejoins = Error::None) {
    clock_.now_ms += ms;
    EXPECT_TRUE(settle(program(), cluster_, 100, [&](const std::string&) { return rejoins; }));
  }
  ClusterView view() { return *read_view(context_, cluster_); }

  // Leaves N1 alone with Web, whose resource has failed and will not start there. The group fails over after 500 ms.
  void fail_app_while_others_are_down() {
    ASSERT_TRUE(online_group(context_, cluster_, group_, {}));
    ASSERT_TRUE(take_nodes_down(context_, cluster_, {3}));
    ASSERT_TRUE(pause_node(context_, cluster_, 2));
    set_faults({{.id = app_, .step = faults::Step::Start, .nodes = {"N1"}, .status = Error::GenFailure}});
    ASSERT_TRUE(fail_resource(context_, cluster_, app_, Error::GenFailure));
  }
  void let_n3_try_after(Millis ms) {
    change([&](Transaction& tx) {
      Record row = *tx.read(keys::run_node(cluster_, 3));
      row.set_big(value::kDue, static_cast<std::uint64_t>(clock_.now_ms + ms));
      tx.write(keys::run_node(cluster_, 3), row);
    });
  }

  // The witness decides alone, and has failed. It is tried after 500 ms, and then every second.
  void lose_witness(std::uint32_t failing_starts) {
    witness_ = add("Share", "File Share Witness");
    ASSERT_TRUE(online_resource(context_, cluster_, witness_, {}));
    ASSERT_TRUE(choose_quorum(context_, cluster_, witness_, std::nullopt, quorum_type::kLegacy));
    change([&](Transaction& tx) {
      Record key = *tx.read(keys::reg_resource(cluster_, witness_));
      key.set_number("RetryPeriodOnFailure", 1'000);
      tx.write(keys::reg_resource(cluster_, witness_), key);
    });
    set_faults({{.id = witness_, .step = faults::Step::Start, .times = failing_starts, .status = Error::GenFailure}});
    ASSERT_TRUE(fail_resource(context_, cluster_, witness_, Error::GenFailure));
    ASSERT_FALSE(view().quorum);
  }

  std::string witness_;
};

TEST_F(Comeback, node_takes_a_group_that_fails_over_after_it_has_come) {
  fail_app_while_others_are_down();
  let_n3_try_after(400);
  look_after(10'000);
  EXPECT_EQ(group().place.owner(), 3U);
}

TEST_F(Comeback, node_does_not_take_a_group_that_failed_before_it_came) {
  fail_app_while_others_are_down();
  let_n3_try_after(5'000);
  look_after(10'000);
  EXPECT_EQ(view().find(3U)->state, NodeState::Up);
  EXPECT_EQ(group().place.owner(), 1U);
}

TEST_F(Comeback, node_that_is_added_slowly_does_not_take_a_group_that_failed_before_it_was_up) {
  fail_app_while_others_are_down();
  ASSERT_EQ(add_member(context_, cluster_, "attempt", "N4").error(), Error::None);
  const Millis failed_ms = clock_.now_ms;
  clock_.now_ms += 10'000;
  ASSERT_TRUE(member_up(context_, cluster_, "attempt", 4));
  EXPECT_EQ(group().place.owner(), 1U);
  EXPECT_EQ(app().last_failure.at_ms, failed_ms + 500);
}

TEST_F(Comeback, node_that_cannot_join_keeps_its_rhythm_and_costs_one_commit) {
  ASSERT_TRUE(take_nodes_down(context_, cluster_, {3}));
  let_n3_try_after(30);
  const unsigned commits = store_.commits;
  look_after(1'000'000, Error::NodeUnreachable);
  EXPECT_EQ(view().next_due_ms, clock_.now_ms + 30);
  EXPECT_EQ(store_.commits, commits + 1);
}

TEST_F(Comeback, witness_that_always_fails_keeps_its_rhythm_and_costs_one_commit) {
  lose_witness(faults::kAlways);
  look_after(0);
  const unsigned commits = store_.commits;
  look_after(1'000'000);
  EXPECT_EQ(view().next_due_ms, clock_.now_ms + 500);
  EXPECT_EQ(store_.commits, commits + 1);
}

TEST_F(Comeback, witness_uses_up_its_faults_while_nobody_looks) {
  lose_witness(9);  // three tries, on three nodes each
  look_after(3'499);
  EXPECT_FALSE(view().quorum);
  look_after(1);
  EXPECT_TRUE(view().quorum);
}

}  // namespace
}  // namespace clus::model::test
