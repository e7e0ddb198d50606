// What a change of sets, rules or dependencies reads, and whom it wakes.
#include "model/groups/wake.hpp"

#include <algorithm>

#include "../fixture.hpp"
#include "../formats.hpp"
#include "model/groups/affinity.hpp"
#include "model/groups/drain.hpp"
#include "model/groups/group_dependencies.hpp"
#include "model/groups/group_sets.hpp"
#include "model/groups/groups.hpp"
#include "model/properties/properties.hpp"
#include "model/resources/dependencies.hpp"
#include "model/resources/resources.hpp"
#include "model/state/dependencies/dependency_graph.hpp"
#include "model/state/objects/status.hpp"

namespace clus::model::test {
namespace {

class AmongMany : public ModelTest {
 protected:
  using Ids = std::vector<std::string>;

  std::string resource(const std::string& in, const char* type = "Generic Application") {
    return *create_resource(context_, id_, in, "R" + std::to_string(++count_), type, false);
  }
  std::string group() {
    std::string made = *create_group(context_, id_, "G" + std::to_string(++count_), 9999, 1);
    resource(made);
    return made;
  }
  void depend(const std::string& dependent, const std::string& provider) {
    EXPECT_EQ(add_group_dependency(context_, id_, {false, dependent}, {false, provider}).error(), Error::None);
  }
  Ids chain(int length) {
    Ids all{group()};
    for (int i = 1; i < length; ++i) {
      all.push_back(group());
      depend(all[i], all[i - 1]);
    }
    return all;
  }
  Error start(const std::string& group) { return online_group(context_, id_, group, {}).error(); }
  bool is_online(const std::string& group) { return group_status(context_, id_, group)->state == GroupState::Online; }

  void set_number(ObjectKind kind, const std::string& id, const std::string& name, std::uint32_t number) {
    Record record;
    record.set_number(name, number);
    const ListedProperty listed{name, {listed_value(record.values.front(), format_of(ValueType::Number))}};
    EXPECT_EQ(set_properties(context_, id_, {kind, id}, true, {listed}, false).error(), Error::None) << name;
  }

  Ids dependents(const std::string& provider) {
    Ids found;
    (void)inspect(context_, {keys::seq(id_)}, [&](Transaction& tx) -> Status {
      found = DependencyGraph(tx, id_, kGroupDependencies).dependents(provider);
      return {};
    });
    std::sort(found.begin(), found.end());
    return found;
  }

  // Runs `step` 40 times. The last time reads no more rows than the tenth.
  void expect_steady(const std::function<void()>& step) {
    std::vector<std::size_t> rows;
    for (int i = 0; i < 40; ++i) {
      const std::size_t before = store_.rows_read + store_.rows_in_transactions;
      step();
      rows.push_back(store_.rows_read + store_.rows_in_transactions - before);
    }
    EXPECT_LE(rows.back(), rows[9]);
  }

  const std::string id_ = make(plan_of("C", {"N1"})).cluster_id;
  int count_ = 0;
};

TEST_F(AmongMany, a_group_joins_a_set_and_a_rule_without_reading_the_others) {
  const std::string set = *create_group_set(context_, id_, "Set");
  ASSERT_EQ(create_affinity_rule(context_, id_, "Rule", failover::RuleType::SameNode).error(), Error::None);
  expect_steady([&] {
    const std::string one = group();
    EXPECT_EQ(add_group_to_set(context_, id_, set, one).error(), Error::None);
    EXPECT_EQ(add_group_to_rule(context_, id_, "Rule", one).error(), Error::None);
  });
}

TEST_F(AmongMany, a_chain_of_groups_grows_and_starts_without_reading_the_chain) {
  std::string last = group();
  ASSERT_EQ(start(last), Error::None);
  expect_steady([&] {
    const std::string next = group();
    depend(next, last);
    EXPECT_EQ(start(next), Error::None);
    last = next;
  });
}

TEST_F(AmongMany, a_resource_gets_one_more_provider_without_reading_its_group) {
  const std::string in = group();
  const std::string service = resource(in);
  expect_steady([&] { EXPECT_EQ(add_dependency(context_, id_, service, resource(in)).error(), Error::None); });
}

TEST_F(AmongMany, a_property_of_a_set_or_rule_is_set_without_reading_all_groups) {
  const std::string set = *create_group_set(context_, id_, "Set");
  ASSERT_EQ(create_affinity_rule(context_, id_, "Rule", failover::RuleType::SameNode).error(), Error::None);
  const std::string rule = *find_affinity_rule(context_, id_, "Rule");
  expect_steady([&] {
    group();
    set_number(ObjectKind::GroupSet, set, "StartupCount", count_);
    set_number(ObjectKind::AffinityRule, rule, "Enabled", count_ / 2 % 2);
  });
}

TEST_F(AmongMany, all_that_wait_for_a_set_start_when_it_asks_for_fewer_groups) {
  for (const bool is_global : {false, true}) {
    const std::string set = *create_group_set(context_, id_, "Set" + std::to_string(++count_));
    const std::string above = *create_group_set(context_, id_, "Set" + std::to_string(++count_));
    const Ids members{group(), group()};
    const Ids waiting{group(), group()};
    set_number(ObjectKind::GroupSet, set, "StartupSetting",
               static_cast<std::uint32_t>(failover::StartupSetting::Online));
    set_number(ObjectKind::GroupSet, set, "StartupCount", 2);
    for (const std::string& each : members) ASSERT_EQ(add_group_to_set(context_, id_, set, each).error(), Error::None);
    ASSERT_EQ(add_group_to_set(context_, id_, above, waiting[1]).error(), Error::None);
    if (is_global) {
      set_number(ObjectKind::GroupSet, set, "IsGlobal", 1);
    } else {
      ASSERT_EQ(add_group_dependency(context_, id_, {false, waiting[0]}, {true, set}).error(), Error::None);
      ASSERT_EQ(add_group_dependency(context_, id_, {true, above}, {true, set}).error(), Error::None);
    }
    ASSERT_EQ(start(members[0]), Error::None);
    for (const std::string& each : waiting) ASSERT_EQ(start(each), Error::IoPending);
    set_number(ObjectKind::GroupSet, set, "StartupCount", 1);
    for (const std::string& each : waiting) EXPECT_TRUE(is_online(each)) << is_global;
  }
}

TEST_F(AmongMany, a_group_starts_when_the_rule_that_holds_it_up_is_disabled) {
  ASSERT_EQ(create_affinity_rule(context_, id_, "Rule", failover::RuleType::DifferentNode).error(), Error::None);
  const Ids all{group(), group()};
  for (const std::string& each : all) ASSERT_EQ(add_group_to_rule(context_, id_, "Rule", each).error(), Error::None);
  ASSERT_EQ(start(all[0]), Error::None);
  (void)start(all[1]);
  ASSERT_FALSE(is_online(all[1]));
  set_number(ObjectKind::AffinityRule, *find_affinity_rule(context_, id_, "Rule"), "Enabled", 0);
  EXPECT_TRUE(is_online(all[1]));
}

TEST_F(AmongMany, a_node_is_resumed_without_reading_the_others) {
  const auto rows_among = [&](int count) {
    const std::string name = "Of" + std::to_string(count);
    Ids nodes(count);
    for (int i = 0; i < count; ++i) nodes[i] = name + "N" + std::to_string(i);
    const std::string id = make(plan_of(name, nodes)).cluster_id;
    EXPECT_EQ(pause_node(context_, id, 2).error(), Error::None);
    const std::size_t before = store_.rows_read + store_.rows_in_transactions;
    EXPECT_EQ(resume_node(context_, id, 2).error(), Error::None);
    return store_.rows_read + store_.rows_in_transactions - before;
  };
  EXPECT_EQ(rows_among(20), rows_among(3));
}

TEST_F(AmongMany, a_long_chain_cannot_be_closed) {
  const Ids all = chain(12);
  EXPECT_EQ(add_group_dependency(context_, id_, {false, all.front()}, {false, all.back()}).error(),
            Error::CircularDependency);
}

TEST_F(AmongMany, a_group_starts_when_its_dependency_goes) {
  const Ids all = chain(12);
  ASSERT_EQ(start(all[11]), Error::IoPending);
  ASSERT_EQ(start(all[10]), Error::IoPending);
  ASSERT_EQ(remove_group_dependency(context_, id_, {false, all[10]}, {false, all[9]}).error(), Error::None);
  EXPECT_TRUE(is_online(all[11]));
  EXPECT_EQ(dependents(all[9]), Ids{});
}

TEST_F(AmongMany, a_group_starts_when_the_one_that_holds_up_its_provider_set_leaves) {
  const std::string set = *create_group_set(context_, id_, "Set");
  const std::string slow = group();
  const std::string waiting = group();
  ASSERT_EQ(add_group_to_set(context_, id_, set, slow).error(), Error::None);
  ASSERT_EQ(add_group_dependency(context_, id_, {false, waiting}, {true, set}).error(), Error::None);
  ASSERT_EQ(start(waiting), Error::IoPending);
  ASSERT_EQ(remove_group_from_set(context_, id_, slow).error(), Error::None);
  EXPECT_TRUE(is_online(waiting));
}

TEST_F(AmongMany, a_dependency_that_was_written_without_the_index_counts) {
  const Ids all = chain(12);
  const Status written = run(context_, {keys::seq(id_)}, [&](Transaction& tx) -> Status {
    Record expression;
    expression.set_text(all[11], "[" + all[0] + "]");
    KeyValues values(tx, id_, kGroupDependencies);
    values.set(expression.values.front(), false);
    values.put_down();
    return {};
  });
  ASSERT_EQ(written.error(), Error::None);
  Ids both{all[1], all[11]};
  std::sort(both.begin(), both.end());
  for (const bool is_made_anew : {false, true}) {
    if (is_made_anew) depend(group(), all[5]);
    EXPECT_EQ(dependents(all[0]), both) << is_made_anew;
    EXPECT_EQ(dependents(all[10]), Ids{}) << is_made_anew;
  }
}

}  // namespace
}  // namespace clus::model::test
