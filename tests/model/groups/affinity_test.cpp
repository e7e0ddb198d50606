#include "model/groups/affinity.hpp"
#include "model/state/groups/affinities.hpp"

#include "group_fixture.hpp"
#include "model/top/enumerate.hpp"
#include "model/state/refusals.hpp"

namespace clus::model::test {
namespace {

using enum failover::RuleType;
using failover::RuleType;
using Hosts = std::vector<failover::NodeNumber>;

// Nodes 1 to 3, and groups A to D.
class AffinityRules : public GroupTest {
 protected:
  AffinityRules() {
    c_.id = make(plan_of("C1", {"N1", "N2", "N3"})).cluster_id;
    make_groups(c_, {"A", "B", "C", "D"});
  }

  Error create(const std::string& name, RuleType type) {
    return create_affinity_rule(context_, c_.id, name, type).error();
  }
  Error add(const std::string& rule, const std::string& group) {
    return add_group_to_rule(context_, c_.id, rule, c_.ids.at(group)).error();
  }
  Error remove(const std::string& rule, const std::string& group) {
    return remove_group_from_rule(context_, c_.id, rule, c_.ids.at(group)).error();
  }
  void rule(const std::string& name, RuleType type, const Names& groups) {
    ASSERT_EQ(create(name, type), Error::None);
    for (const std::string& group : groups) ASSERT_EQ(add(name, group), Error::None);
  }

  // Where a group is, in what state of its resource; and where it goes.
  void place(const std::string& group, std::uint32_t owner, ResourceState state = ResourceState::Online,
             std::uint32_t to = 0) {
    set_state(c_, group, state);
    change(c_, [&](Transaction& tx) {
      Record row;
      row.set_number(value::kOwner, owner);
      if (to != 0) row.set_number(value::kMoveTo, to);
      tx.write(keys::run_group(c_.id, c_.ids.at(group)), row);
    });
  }
  void edit(const std::string& path, const std::function<void(Record&)>& how) {
    change(c_, [&](Transaction& tx) {
      auto record = *tx.read(keys::reg(c_.id, path));
      how(record);
      tx.write(keys::reg(c_.id, path), record);
    });
  }
  void edit_rule(const std::string& name, const std::function<void(Record&)>& how) {
    const auto rules = list_cluster(context_, c_.id, list::kAffinityRules);
    for (const Listed& listed : *rules)
      if (listed.name == name) edit("AffinityRules\\" + listed.id, how);
  }
  void set_classes(const std::string& group, const Names& classes) {
    edit("Groups\\" + c_.ids.at(group), [&](Record& key) { key.set_list("AntiAffinityClassNames", classes); });
  }

  failover::Affinity affinity(const std::string& group) {
    failover::Affinity found;
    change(c_, [&](Transaction& tx) { found = Affinities(tx, c_.id).of(c_.ids.at(group)); });
    return found;
  }
  Hosts allowed(const std::string& group) { return ranked(affinity(group), {1, 2, 3}); }

  Cluster c_;
};

// ---- rules come and go
// ----------------------------------------------------------------------------------------------------

TEST_F(AffinityRules, are_made_and_removed_by_name_in_any_case) {
  EXPECT_EQ(create("Apart", DifferentNode), Error::None);
  EXPECT_EQ(create("APART", SameNode), Error::ObjectAlreadyExists);
  EXPECT_EQ(create("", SameNode), Error::InvalidName);
  EXPECT_EQ(remove_affinity_rule(context_, c_.id, "apart").error(), Error::None);
  EXPECT_EQ(remove_affinity_rule(context_, c_.id, "Apart").error(), Error::NotFound);
  EXPECT_EQ(create_affinity_rule(context_, "no", "Apart", SameNode).error(), Error::RpcServerUnavailable);
}

TEST_F(AffinityRules, take_groups_in_and_let_them_go) {
  ASSERT_EQ(create("Apart", DifferentNode), Error::None);
  EXPECT_EQ(add("apart", "A"), Error::None);
  EXPECT_EQ(add("Apart", "A"), Error::ObjectAlreadyExists);
  EXPECT_EQ(add("no", "A"), Error::NotFound);
  EXPECT_EQ(add_group_to_rule(context_, c_.id, "Apart", "no").error(), refusal::kGroupGone);
  EXPECT_EQ(remove("Apart", "B"), Error::NotFound);
  EXPECT_EQ(remove("no", "A"), Error::NotFound);
  EXPECT_EQ(remove("Apart", "A"), Error::None);
  EXPECT_EQ(remove("Apart", "A"), Error::NotFound);
}

TEST_F(AffinityRules, group_may_be_in_several) {
  rule("Apart", DifferentNode, {"A", "B"});
  rule("Together", SameNode, {"A", "C"});
  place("B", 1);
  place("C", 2);
  EXPECT_EQ(affinity("A").rules.size(), 2u);
  EXPECT_EQ(allowed("A"), Hosts{2});
}

TEST_F(AffinityRules, know_a_deleted_group_no_more) {
  rule("Apart", DifferentNode, {"A", "B"});
  rule("Together", SameNode, {"B", "C"});
  change(c_, [&](Transaction& tx) { forget_group(tx, c_.id, c_.ids.at("B")); });
  EXPECT_EQ(remove("Apart", "B"), Error::NotFound);
  EXPECT_EQ(remove("Together", "B"), Error::NotFound);
  EXPECT_EQ(remove("Apart", "A"), Error::None);
}

// ---- what they say
// --------------------------------------------------------------------------------------------------------

TEST_F(AffinityRules, cost_two_reads_where_there_are_none) {
  const Status done = run(context_, {keys::seq(c_.id)}, [&](Transaction& tx) -> Status {
    const unsigned before = store_.reads_and_writes;
    Affinities affinities(tx, c_.id);
    EXPECT_TRUE(affinities.of(c_.ids.at("A")).rules.empty());
    EXPECT_EQ(store_.reads_and_writes - before, 2u);
    return {};
  });
  EXPECT_EQ(done.error(), Error::None);
}

TEST_F(AffinityRules, follow_the_writes_of_their_transaction) {
  for (const char* group : {"A", "B"}) set_classes(group, {"Web"});
  place("B", 2);
  change(c_, [&](Transaction& tx) {
    Affinities affinities(tx, c_.id);
    const auto set = [&](const std::string& key, const char* name, std::uint32_t number) {
      Record row = *tx.read(key);
      row.set_number(name, number);
      row.set_text(value::kGroup, c_.ids.at("B"));
      tx.write(key, row);
      return affinities.of(c_.ids.at("A")).rivals;
    };
    EXPECT_EQ(affinities.of(c_.ids.at("A")).rivals, Hosts{2});
    EXPECT_EQ(affinities.of(c_.ids.at("B")).rivals, Hosts{});
    EXPECT_EQ(set(keys::run_group(c_.id, c_.ids.at("B")), value::kOwner, 3), Hosts{3});
    const std::string key = keys::reg_group(c_.id, c_.ids.at("B"));
    const std::string resource = keys::run_resource(c_.id, tx.read(key)->list("Contains").front());
    EXPECT_EQ(set(resource, value::kState, static_cast<std::uint32_t>(ResourceState::Offline)), Hosts{});
    EXPECT_EQ(set(resource, value::kState, static_cast<std::uint32_t>(ResourceState::Online)), Hosts{3});
    EXPECT_EQ(set(key, "AntiAffinityClassNames", 0), Hosts{});
  });
}

TEST_F(AffinityRules, wake_a_group_again_only_after_it_has_changed) {
  rule("Apart", DifferentNode, {"A", "B", "C"});
  change(c_, [&](Transaction& tx) {
    Affinities affinities(tx, c_.id);
    const auto touch = [&](const std::string& id) { tx.write(keys::run_group(c_.id, id), Record{}); };
    const auto woken_by = [&](const std::string& group) {
      Names ids;
      affinities.wake_related(c_.ids.at(group), [&](const std::string& id) { touch(ids.emplace_back(id)); });
      return ids;
    };
    EXPECT_EQ(woken_by("A").size(), 2U);
    EXPECT_EQ(woken_by("B"), Names{c_.ids.at("A")});
    EXPECT_EQ(woken_by("A"), Names{});
    touch(c_.ids.at("C"));
    EXPECT_EQ(woken_by("A"), Names{c_.ids.at("C")});
  });
}

TEST_F(AffinityRules, keep_groups_apart) {
  rule("Apart", DifferentNode, {"A", "B", "C"});
  EXPECT_EQ(allowed("A"), (Hosts{1, 2, 3}));
  place("A", 1);
  place("B", 2, ResourceState::OnlinePending);
  EXPECT_EQ(allowed("A"), (Hosts{1, 3})) << "it does not keep away from itself";
  EXPECT_EQ(allowed("C"), Hosts{3});
  EXPECT_EQ(allowed("D"), (Hosts{1, 2, 3})) << "it is in no rule";
}

TEST_F(AffinityRules, keep_groups_together) {
  rule("Together", SameNode, {"A", "B"});
  place("B", 3);
  EXPECT_EQ(allowed("A"), Hosts{3});
  place("B", 3, ResourceState::Offline);
  EXPECT_EQ(allowed("A"), (Hosts{1, 2, 3})) << "a group that is offline runs nowhere";
}

TEST_F(AffinityRules, count_a_group_that_moves_where_it_goes) {
  rule("Together", SameNode, {"A", "B"});
  place("B", 3, ResourceState::OfflinePending, 1);
  EXPECT_EQ(allowed("A"), Hosts{1});
}

TEST_F(AffinityRules, do_not_count_what_is_on_a_node_that_is_down) {
  rule("Together", SameNode, {"A", "B"});
  place("B", 3);
  change(c_, [&](Transaction& tx) {
    auto row = *tx.read(keys::run_node(c_.id, 3));
    row.set_number(value::kState, static_cast<std::uint32_t>(NodeState::Down));
    tx.write(keys::run_node(c_.id, 3), row);
  });
  EXPECT_EQ(allowed("A"), (Hosts{1, 2, 3}));
}

TEST_F(AffinityRules, see_fault_domains_of_nodes) {
  rule("Apart", DifferentFaultDomain, {"A", "B"});
  rule("Near", SameFaultDomain, {"C", "B"});
  place("B", 1);
  EXPECT_EQ(allowed("A"), (Hosts{2, 3})) << "each node is a domain by itself";
  edit("Nodes\\1", [](Record& key) { key.set_text("FaultDomainId", "Rack 1"); });
  edit("Nodes\\2", [](Record& key) { key.set_list("FaultDomain", {"RACK 1", "Site"}); });
  edit("Nodes\\3", [](Record& key) { key.set_list("FaultDomain", {"Rack 2", "Site"}); });
  EXPECT_EQ(allowed("A"), Hosts{3});
  EXPECT_EQ(allowed("C"), (Hosts{1, 2}));
}

TEST_F(AffinityRules, that_are_not_enabled_say_nothing) {
  rule("Apart", DifferentNode, {"A", "B"});
  place("B", 2);
  edit_rule("Apart", [](Record& key) { key.set_number("Enabled", 0); });
  EXPECT_EQ(allowed("A"), (Hosts{1, 2, 3}));
}

TEST_F(AffinityRules, that_are_soft_are_wishes) {
  rule("Apart", DifferentNode, {"A", "B"});
  place("B", 1);
  edit_rule("Apart", [](Record& key) { key.set_number("SoftAntiAffinity", 1); });
  EXPECT_EQ(allowed("A"), (Hosts{2, 3, 1}));
}

TEST_F(AffinityRules, classes_keep_groups_apart_where_possible) {
  set_classes("A", {"dc", "sql"});
  set_classes("B", {"sql"});
  set_classes("C", {"DC"});
  place("B", 1);
  place("C", 2);
  EXPECT_EQ(allowed("A"), (Hosts{2, 3, 1})) << "names of classes are the same only when they are spelled the same";
  EXPECT_EQ(allowed("D"), (Hosts{1, 2, 3}));
  edit("", [](Record& root) { root.set_number("ClusterEnforcedAntiAffinity", 1); });
  EXPECT_EQ(allowed("A"), (Hosts{2, 3}));
}

}  // namespace
}  // namespace clus::model::test
