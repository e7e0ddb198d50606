#include "model/state/groups/start_order.hpp"

#include "../../groups/group_fixture.hpp"

namespace clus::model::test {
namespace {

constexpr std::int64_t kNow = 1'000'000;

// "now", "never" or after how many milliseconds.
std::string text(const failover::StartOrder& order) {
  if (order.may) return "now";
  return order.at_ms == 0 ? "never" : "in " + std::to_string(order.at_ms - kNow);
}

class Order : public GroupTest {
 protected:
  Order() { make_groups(c_, {"A", "B", "C", "D", "E"}); }

  std::string order(const std::string& group) {
    std::string told;
    change(c_, [&](Transaction& tx) { told = text(StartOrders(tx, c_.id).of(c_.ids.at(group), kNow)); });
    return told;
  }
  std::string dependents(const std::string& group) {
    std::string told;
    change(c_, [&](Transaction& tx) { told = names_of(c_, StartOrders(tx, c_.id).dependents_of(c_.ids.at(group))); });
    return told;
  }
  void depend(const GroupOrSet& dependent, const GroupOrSet& provider) {
    EXPECT_EQ(add_group_dependency(context_, c_.id, dependent, provider).error(), Error::None);
  }
  GroupOrSet group(const std::string& name) { return {false, c_.ids.at(name)}; }
  GroupOrSet set(const std::string& name) { return {true, c_.ids.at(name)}; }
  void online(const std::string& name, std::int64_t for_ms = 60'000) {
    set_state(c_, name, ResourceState::Online, kNow - for_ms);
  }

  static void global(Record& key) {
    key.set_number("IsGlobal", 1);
    key.set_number("StartupSetting", 2);
  }
  static void when_online(Record& key) { key.set_number("StartupSetting", 2); }

  Cluster c_ = cluster("C1", "N1");
};

TEST_F(Order, nobody_waits_in_a_cluster_without_dependencies) {
  EXPECT_EQ(order("A"), "now");
  EXPECT_EQ(dependents("A"), "");
}

TEST_F(Order, costs_two_reads_where_there_is_nothing_to_wait_for) {
  const Status done = run(context_, {keys::seq(c_.id)}, [&](Transaction& tx) -> Status {
    const unsigned before = store_.reads_and_writes;
    StartOrders orders(tx, c_.id);
    for (const char* name : {"A", "B", "C"}) {
      EXPECT_TRUE(orders.of(c_.ids.at(name), kNow).may);
      EXPECT_TRUE(orders.dependents_of(c_.ids.at(name)).empty());
    }
    EXPECT_EQ(store_.reads_and_writes - before, 2u);
    return {};
  });
  EXPECT_EQ(done.error(), Error::None);
}

TEST_F(Order, group_waits_for_the_group_it_depends_on) {
  depend(group("A"), group("B"));
  EXPECT_EQ(order("A"), "never");
  EXPECT_EQ(order("B"), "now");
  EXPECT_EQ(dependents("B"), "A");
  set_state(c_, "B", ResourceState::OnlinePending);
  EXPECT_EQ(order("A"), "never");
  online("B", 0);
  EXPECT_EQ(order("A"), "now");
}

TEST_F(Order, group_waits_for_the_set_it_depends_on) {
  make_set(c_, "X", {"B", "C"});
  depend(group("A"), set("X"));
  online("B", 5'000);
  EXPECT_EQ(order("A"), "never");
  online("C", 1'000);
  EXPECT_EQ(order("A"), "in 19000") << "20 s by default";
  EXPECT_EQ(order("B"), "now") << "those of one set do not wait for each other";
  EXPECT_EQ(dependents("C"), "A");
  edit_set(c_, "X", [](Record& key) { key.set_number("StartupDelay", 1); });
  EXPECT_EQ(order("A"), "now");
  edit_set(c_, "X", [](Record& key) {
    key.set_number("StartupDelay", 10);
    key.set_number("StartupCount", 1);
  });
  EXPECT_EQ(order("A"), "in 5000");
}

TEST_F(Order, groups_of_a_set_wait_for_what_it_depends_on) {
  make_set(c_, "X", {"A", "B"});
  make_set(c_, "Y", {"C", "D"}, when_online);
  depend(set("X"), set("Y"));
  depend(group("B"), group("E"));
  online("C");
  EXPECT_EQ(order("A"), "never");
  EXPECT_EQ(dependents("D"), "A B");
  online("D");
  EXPECT_EQ(order("A"), "now");
  EXPECT_EQ(order("B"), "never");
  online("E");
  EXPECT_EQ(order("B"), "now");
}

TEST_F(Order, everybody_waits_for_the_groups_of_global_sets) {
  make_set(c_, "G", {"A"}, global);
  make_set(c_, "H", {"B"}, global);
  make_set(c_, "X", {"C"});
  EXPECT_EQ(order("A") + " " + order("B"), "now now") << "global ones do not wait for each other";
  EXPECT_EQ(order("C") + " " + order("D"), "never never");
  online("A");
  EXPECT_EQ(order("C"), "never");
  online("B");
  EXPECT_EQ(order("C") + " " + order("D"), "now now");
  const std::string all = dependents("A");
  for (const char* name : {"C", "D", "E"}) EXPECT_NE(all.find(name), std::string::npos) << all;
  EXPECT_EQ(all.find("B"), std::string::npos) << all;
}

TEST_F(Order, sees_what_the_transaction_has_written) {
  depend(group("A"), group("B"));
  change(c_, [&](Transaction& tx) {
    StartOrders orders(tx, c_.id);
    EXPECT_FALSE(orders.of(c_.ids.at("A"), kNow).may);
    const std::string resource = tx.read(group_key(c_, c_.ids.at("B")))->list("Contains").front();
    Record row;
    row.set_number(value::kState, static_cast<std::uint32_t>(ResourceState::Online));
    tx.write(keys::run_resource(c_.id, resource), row);
    EXPECT_TRUE(orders.of(c_.ids.at("A"), kNow).may);
  });
}

TEST_F(Order, group_waits_for_a_set_of_another_cluster) {
  Cluster d = cluster("C2", "M1");
  make_groups(d, {"P"});
  make_set(d, "Y", {"P"}, when_online);
  make_set(c_, "X", {"A"});
  ASSERT_EQ(add_cross_cluster_dependency(context_, c_.id, c_.ids.at("X"), "C2", "Y").error(), Error::None);
  EXPECT_EQ(order("A"), "in " + std::to_string(failover::kLookElsewhere_ms));
  EXPECT_EQ(order("B"), "now");
  set_state(d, "P", ResourceState::Online, kNow - 1'000);
  EXPECT_EQ(order("A"), "now");
  ASSERT_TRUE(condemn(context_, d.id, "attempt"));
  EXPECT_EQ(order("A"), "in " + std::to_string(failover::kLookElsewhere_ms))
      << "a cluster that is no more keeps it waiting";
}

}  // namespace
}  // namespace clus::model::test
