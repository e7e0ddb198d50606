#include "keeper/keeper.hpp"

#include "../setup/machines_fixture.hpp"
#include "model/cluster/machine_nodes.hpp"

namespace clus::keeper {
namespace {

constexpr char kAllUp[] = "1 A Up, 2 B Up, 3 C Up", kWithoutA[] = "1 A Down, 2 B Up, 3 C Up";
constexpr Millis kRound_ms = 100, kAlmostLost_ms = kLostAfter_ms + kRound_ms, kLong_ms = 20'000;

class KeeperTest : public setup::test::MachinesTest {
 protected:
  void SetUp() override {
    elect("A 1");
    ASSERT_EQ(form(), Error::None);
  }

  void elect(const std::string& term) { EXPECT_TRUE(inner().txn({.then = {store::Put{kKeeperKey, term}}})); }

  Error round(Millis after_ms = kRound_ms) {
    clock_.advance_to(clock_.now() + after_ms);
    return keeper_.round().error();
  }

  // Returns the nodes afterwards.
  std::string keep(Millis time_ms) {
    for (; time_ms > 0; time_ms -= kRound_ms) EXPECT_EQ(round(), Error::None);
    return members(id_);
  }

  int groups_on(std::uint32_t node) {
    const auto rows = inner().range(store::below(model::keys::run_groups(id_)));
    int count = 0;
    for (const store::Kv& row : rows->kvs)
      count += model::decode(row.value)->number(model::value::kOwner) == node ? 1 : 0;
    return count;
  }
  bool has_quorum() { return model::read_view(context_, id_)->quorum; }

  Keeper keeper_{{store_, random_, clock_, [this] { return clock_.now(); }, [this] { return config_; }}, "A 1"};
};

TEST_F(KeeperTest, writes_nothing_while_all_is_well) {
  const unsigned before = store_.commits;
  EXPECT_EQ(keep(kLong_ms), kAllUp);
  EXPECT_EQ(store_.commits, before);
}

TEST_F(KeeperTest, a_machine_is_lost_after_three_seconds_and_back_at_once) {
  vanish("A");
  EXPECT_EQ(keep(kAlmostLost_ms), kAllUp);
  EXPECT_EQ(groups_on(1), 2);
  EXPECT_EQ(keep(kRound_ms), kWithoutA);
  EXPECT_EQ(groups_on(1), 0);
  arrive("A");
  EXPECT_EQ(keep(kRound_ms), kAllUp);
}

TEST_F(KeeperTest, a_key_that_comes_and_goes_just_before_the_commit_begins_a_new_absence) {
  vanish("A");
  before_next_commit([&] {
    arrive("A");
    vanish("A");
  });
  EXPECT_EQ(keep(2 * kLostAfter_ms), kAllUp);
  EXPECT_EQ(keep(kLostAfter_ms), kWithoutA);
}

TEST_F(KeeperTest, time_in_which_it_or_the_site_stood_still_does_not_count) {
  vanish("A");
  keep(1'000);
  EXPECT_EQ(round(kLong_ms), Error::None);
  EXPECT_EQ(keep(1'000), kAllUp);
  store_.busy_reads = 1;
  EXPECT_EQ(round(), Error::Busy);
  EXPECT_EQ(keep(kAlmostLost_ms), kAllUp);
}

TEST_F(KeeperTest, changes_nothing_once_another_is_elected) {
  vanish("A");
  keep(kAlmostLost_ms);
  before_next_commit([&] { elect("B 2"); });
  EXPECT_EQ(round(), Error::Aborted);
  EXPECT_EQ(members(id_), kAllUp);
}

TEST_F(KeeperTest, another_boot_or_machine_is_down_and_then_up) {
  arrive("A");
  EXPECT_EQ(keep(kRound_ms), kAllUp);
  for (const model::Alive& alive : {model::Alive{"", "second"}, model::Alive{"new", "second"}}) {
    arrive("A", alive);
    EXPECT_EQ(keep(kRound_ms), kWithoutA);
    EXPECT_EQ(keep(kRound_ms), kAllUp);
    EXPECT_EQ(groups_on(1), 0);
  }
}

TEST_F(KeeperTest, a_node_that_was_taken_down_stays_so_until_its_machine_reboots) {
  ASSERT_TRUE(model::take_nodes_down(context_, id_, {1}));
  EXPECT_EQ(keep(kLong_ms), kWithoutA);
  arrive("A", {.boot = "second"});
  EXPECT_EQ(keep(kRound_ms), kAllUp);
}

TEST_F(KeeperTest, machines_that_go_one_by_one_leave_a_quorum) {
  for (const char* machine : {"C", "B"}) {
    vanish(machine);
    keep(kLong_ms);
  }
  EXPECT_TRUE(has_quorum());
}

TEST_F(KeeperTest, a_majority_that_goes_at_once_takes_the_quorum_until_it_is_forced) {
  vanish("A");
  keep(1'000);
  vanish("B");
  EXPECT_EQ(keep(kAlmostLost_ms), kAllUp);
  keep(kRound_ms);
  EXPECT_FALSE(has_quorum());
  EXPECT_EQ(model::restore_quorum(context_, id_).error(), Error::NodeUnreachable);
  ASSERT_TRUE(model::force_quorum(context_, id_));
  EXPECT_EQ(keep(kLong_ms), "1 A Down, 2 B Down, 3 C Up");
  EXPECT_EQ(groups_on(3), 2);
  EXPECT_EQ(model::discard_cluster(context_, id_).error(), Error::InvalidState);
}

TEST_F(KeeperTest, a_node_that_a_scenario_holds_back_joins_only_when_it_is_started) {
  ASSERT_TRUE(setup::take_back(site(), id_));
  config_.scenario.nodes["A"] = {{.hangs = true}};
  ASSERT_EQ(form(), Error::None);
  EXPECT_EQ(keep(kLong_ms), kWithoutA);
  config_.scenario.nodes.clear();
  EXPECT_EQ(keep(kLong_ms), kWithoutA);
  ASSERT_TRUE(model::bring_nodes_up(context_, id_, {1}));
  EXPECT_EQ(keep(kLong_ms), kAllUp);
}

TEST_F(KeeperTest, leaves_simulated_nodes_alone) {
  const auto simulated = create("C2", {"S"});
  keep(kLong_ms);
  EXPECT_EQ(members(*simulated), "1 S Up");
}

TEST_F(KeeperTest, a_damaged_cluster_does_not_hold_up_the_others) {
  const auto row = inner().range({.key = model::keys::cluster(id_)});
  ASSERT_TRUE(inner().txn({.then = {store::Put{model::keys::cluster("0"), row->kvs.front().value},
                                    store::Put{model::keys::run_quorum("0"), "x"}}}));
  const setup::test::WrittenLog log;
  vanish("A");
  EXPECT_EQ(keep(kLong_ms), kWithoutA);
  EXPECT_EQ(log.count("cannot be kept"), 1U);
}

}  // namespace
}  // namespace clus::keeper
