#include "model/groups/group_sets.hpp"
#include "model/state/groups/group_set.hpp"

#include "group_fixture.hpp"
#include "model/top/enumerate.hpp"
#include "model/state/dependencies/dependency_graph.hpp"
#include "model/state/refusals.hpp"

namespace clus::model::test {
namespace {

class GroupSets : public GroupTest {
 protected:
  GroupSets() { make_groups(c_, {"A", "B", "C", "D", "E"}); }

  Error add(const std::string& set, const std::string& group, const std::optional<AvailabilityDomains>& domains = {}) {
    return add_group_to_set(context_, c_.id, c_.ids.at(set), c_.ids.at(group), domains).error();
  }
  Error remove(const std::string& group) { return remove_group_from_set(context_, c_.id, c_.ids.at(group)).error(); }

  // "fault/update" of a group
  std::string domains_of(const std::string& group) {
    const auto key = read(group_key(c_, c_.ids.at(group)));
    return key->find("FaultDomain")
               ? std::to_string(key->number("FaultDomain")) + "/" + std::to_string(key->number("UpdateDomain"))
               : "none";
  }

  Cluster c_ = cluster("C1", "N1");
};

TEST_F(GroupSets, are_listed_by_name_and_empty_at_first) {
  make_set(c_, "Web", {});
  make_set(c_, "app", {});
  std::string names;
  const auto sets = list_cluster(context_, c_.id, list::kGroupSets);
  for (const Listed& listed : *sets) names += listed.name + " ";
  EXPECT_EQ(names, "app Web ");
  EXPECT_EQ(groups_of(c_, "Web"), "");
}

TEST_F(GroupSets, names_are_checked_and_taken_in_any_case) {
  make_set(c_, "Web", {});
  EXPECT_EQ(create_group_set(context_, c_.id, "WEB").error(), Error::ObjectAlreadyExists);
  EXPECT_EQ(create_group_set(context_, c_.id, "").error(), Error::InvalidName);
  EXPECT_EQ(create_group_set(context_, c_.id, "a\tb").error(), Error::InvalidName);
  EXPECT_EQ(create_group_set(context_, c_.id, "A").error(), Error::None) << "a group may be called so";
}

TEST_F(GroupSets, have_what_the_documentation_says_by_default) {
  make_set(c_, "Web", {});
  const GroupSet set = group_set(*read(set_key(c_, c_.ids.at("Web"))));
  EXPECT_EQ(set.name, "Web");
  EXPECT_EQ(set.setting, failover::StartupSetting::Delay);
  EXPECT_EQ(set.count, 0xFFFFFFFFu);
  EXPECT_EQ(set.delay_s, 20u);
  EXPECT_FALSE(set.is_global);
  EXPECT_EQ(set.availability, std::nullopt);
}

TEST_F(GroupSets, keep_their_groups_in_order) {
  make_set(c_, "Web", {"B", "A", "C"});
  EXPECT_EQ(groups_of(c_, "Web"), "B A C");
  EXPECT_EQ(remove("A"), Error::None);
  EXPECT_EQ(add("Web", "A"), Error::None);
  EXPECT_EQ(groups_of(c_, "Web"), "B C A");
}

TEST_F(GroupSets, group_is_in_one_at_most) {
  make_set(c_, "Web", {"A"});
  make_set(c_, "App", {});
  EXPECT_EQ(add("Web", "A"), Error::AlreadyExists);
  EXPECT_EQ(add("App", "A"), Error::ObjectAlreadyExists);
  EXPECT_EQ(remove("A"), Error::None);
  EXPECT_EQ(add("App", "A"), Error::None);
  EXPECT_EQ(groups_of(c_, "Web"), "");
}

TEST_F(GroupSets, group_that_is_in_none_is_left_alone) { EXPECT_EQ(remove("A"), Error::None); }

TEST_F(GroupSets, only_an_empty_one_can_be_deleted) {
  make_set(c_, "Web", {"A"});
  EXPECT_EQ(delete_group_set(context_, c_.id, c_.ids.at("Web")).error(), Error::DirNotEmpty);
  EXPECT_EQ(groups_of(c_, "Web"), "A");
  EXPECT_EQ(remove("A"), Error::None);
  EXPECT_EQ(delete_group_set(context_, c_.id, c_.ids.at("Web")).error(), Error::None);
  EXPECT_EQ(groups_of(c_, "Web"), "(gone)");
}

TEST_F(GroupSets, what_is_gone_says_so) {
  make_set(c_, "Web", {});
  const std::string web = c_.ids.at("Web"), a = c_.ids.at("A");
  EXPECT_EQ(add_group_to_set(context_, c_.id, web, "no").error(), refusal::kGroupGone);
  EXPECT_EQ(add_group_to_set(context_, c_.id, "no", a).error(), Error::GroupSetNotAvailable);
  EXPECT_EQ(delete_group_set(context_, c_.id, "no").error(), Error::GroupSetNotAvailable);
  EXPECT_EQ(remove_group_from_set(context_, c_.id, "no").error(), refusal::kGroupGone);
  EXPECT_EQ(create_group_set(context_, "no", "Web").error(), Error::RpcServerUnavailable);
}

TEST_F(GroupSets, one_that_is_waited_for_cannot_be_deleted) {
  make_set(c_, "Web", {"A"});
  ASSERT_EQ(add_group_dependency(context_, c_.id, {false, c_.ids.at("B")}, {true, c_.ids.at("Web")}).error(),
            Error::None);
  ASSERT_EQ(remove("A"), Error::None);
  EXPECT_EQ(delete_group_set(context_, c_.id, c_.ids.at("Web")).error(), Error::DirNotEmpty);
  ASSERT_EQ(set_group_dependency_expression(context_, c_.id, {false, c_.ids.at("B")}, "").error(), Error::None);
  EXPECT_EQ(delete_group_set(context_, c_.id, c_.ids.at("Web")).error(), Error::None);
}

TEST_F(GroupSets, forgotten_group_is_in_none_and_depends_on_nothing) {
  make_set(c_, "Web", {"A", "B"});
  ASSERT_EQ(add_group_dependency(context_, c_.id, {false, c_.ids.at("A")}, {false, c_.ids.at("C")}).error(),
            Error::None);
  ASSERT_EQ(add_group_dependency(context_, c_.id, {false, c_.ids.at("D")}, {false, c_.ids.at("A")}).error(),
            Error::None);
  change(c_, [&](Transaction& tx) { forget_group(tx, c_.id, c_.ids.at("A")); });
  EXPECT_EQ(groups_of(c_, "Web"), "B");
  change(c_, [&](Transaction& tx) {
    const DependencyGraph graph(tx, c_.id, kGroupDependencies);
    for (const char* group : {"A", "D"}) EXPECT_TRUE(graph.of(c_.ids.at(group)).empty()) << group;
  });
}

// ---- availability sets
// ----------------------------------------------------------------------------------------------------

class AvailabilitySet : public GroupSets {
 protected:
  void make(std::uint32_t fault, std::uint32_t update) {
    const auto id = create_availability_set(context_, c_.id, "Set", {fault, update}, true);
    ASSERT_EQ(id.error(), Error::None);
    c_.ids["Set"] = *id;
  }
};

TEST_F(AvailabilitySet, knows_what_it_was_made_with) {
  make(2, 3);
  const auto key = read(set_key(c_, c_.ids.at("Set")));
  EXPECT_EQ(group_set(*key).availability, (AvailabilityDomains{2, 3}));
  EXPECT_EQ(key->number("ReserveSpareNode"), 1u);
}

TEST_F(AvailabilitySet, needs_a_domain_of_each_kind) {
  EXPECT_EQ(create_availability_set(context_, c_.id, "Set", {0, 3}, false).error(), Error::InvalidParameter);
  EXPECT_EQ(create_availability_set(context_, c_.id, "Set", {2, 0}, false).error(), Error::InvalidParameter);
}

TEST_F(AvailabilitySet, spreads_its_groups_over_its_domains) {
  make(2, 3);
  for (const char* group : {"A", "B", "C", "D"}) EXPECT_EQ(add("Set", group), Error::None);
  EXPECT_EQ(domains_of("A") + " " + domains_of("B") + " " + domains_of("C") + " " + domains_of("D"), "0/0 1/1 0/2 1/0");
  EXPECT_EQ(remove("B"), Error::None);
  EXPECT_EQ(domains_of("B"), "none");
  EXPECT_EQ(add("Set", "E"), Error::None);
  EXPECT_EQ(domains_of("E"), "1/1") << "where B was";
}

TEST_F(AvailabilitySet, takes_the_domains_it_is_given_if_it_has_them) {
  make(2, 3);
  EXPECT_EQ(add("Set", "A", AvailabilityDomains{1, 2}), Error::None);
  EXPECT_EQ(domains_of("A"), "1/2");
  EXPECT_EQ(add("Set", "B", AvailabilityDomains{2, 0}), Error::InvalidParameter);
  EXPECT_EQ(add("Set", "B", AvailabilityDomains{0, 3}), Error::InvalidParameter);
  EXPECT_EQ(groups_of(c_, "Set"), "A");
}

TEST_F(AvailabilitySet, other_sets_have_no_domains) {
  make_set(c_, "Web", {"B"});
  EXPECT_EQ(domains_of("B"), "none");
  EXPECT_EQ(add("Web", "A", AvailabilityDomains{0, 0}), Error::InvalidParameter);
}

}  // namespace
}  // namespace clus::model::test
