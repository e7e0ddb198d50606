#include "model/groups/group_dependencies.hpp"

#include <random>
#include <set>

#include "group_fixture.hpp"
#include "model/state/groups/group_graph.hpp"
#include "model/state/refusals.hpp"

namespace clus::model::test {
namespace {

// Groups A to F of C1; in a name of the tests "@X" is the set X.
class GroupDependencies : public GroupTest {
 protected:
  GroupDependencies() { make_groups(c_, {"A", "B", "C", "D", "E", "F"}); }

  static GroupOrSet object(const Cluster& in, const std::string& name) {
    const bool is_set = name[0] == '@';
    return {is_set, in.ids.at(is_set ? name.substr(1) : name)};
  }
  Error add(const std::string& dependent, const std::string& provider) {
    return add_group_dependency(context_, c_.id, object(c_, dependent), object(c_, provider)).error();
  }
  Error remove(const std::string& dependent, const std::string& provider) {
    return remove_group_dependency(context_, c_.id, object(c_, dependent), object(c_, provider)).error();
  }
  Error set(const std::string& dependent, const std::string& text) {
    return set_group_dependency_expression(context_, c_.id, object(c_, dependent), text).error();
  }
  // With names instead of ids.
  std::string expression(const std::string& dependent) {
    std::string text;
    change(c_, [&](Transaction& tx) {
      text = format_dependency(DependencyGraph(tx, c_.id, kGroupDependencies).of(object(c_, dependent).id));
    });
    for (const auto& [name, id] : c_.ids)
      for (auto at = text.find(id); at != std::string::npos; at = text.find(id)) text.replace(at, id.size(), name);
    return text;
  }

  Cluster c_ = cluster("C1", "N1");
};

TEST_F(GroupDependencies, of_groups_come_and_go_one_by_one) {
  EXPECT_EQ(add("A", "B"), Error::None);
  EXPECT_EQ(add("A", "C"), Error::None);
  EXPECT_EQ(expression("A"), "[B] and [C]");
  EXPECT_EQ(add("A", "B"), Error::DependencyAlreadyExists);
  EXPECT_EQ(remove("A", "B"), Error::None);
  EXPECT_EQ(remove("A", "B"), Error::DependencyNotFound);
  EXPECT_EQ(expression("A"), "[C]");
}

TEST_F(GroupDependencies, of_groups_do_not_go_in_a_circle) {
  EXPECT_EQ(add("A", "A"), Error::CircularDependency);
  EXPECT_EQ(add("A", "B"), Error::None);
  EXPECT_EQ(add("B", "C"), Error::None);
  EXPECT_EQ(add("C", "A"), Error::CircularDependency);
  EXPECT_EQ(expression("C"), "");
  EXPECT_EQ(add("D", "C"), Error::None);
}

TEST_F(GroupDependencies, of_a_group_on_a_set_are_on_one_set_only) {
  make_set(c_, "X", {"B"});
  make_set(c_, "Y", {"C"});
  EXPECT_EQ(add("A", "@X"), Error::None);
  EXPECT_EQ(add("A", "@Y"), Error::DependencyAlreadyExists);
  EXPECT_EQ(add("A", "D"), Error::None);
  EXPECT_EQ(expression("A"), "[X] and [D]");
  EXPECT_EQ(remove("A", "@X"), Error::None);
  EXPECT_EQ(add("A", "@Y"), Error::None);
}

TEST_F(GroupDependencies, go_in_a_circle_through_the_groups_of_a_set_too) {
  make_set(c_, "X", {"A", "B"});
  EXPECT_EQ(add("A", "@X"), Error::CircularDependency) << "it would wait for itself";
  EXPECT_EQ(add("B", "C"), Error::None);
  EXPECT_EQ(add("C", "@X"), Error::CircularDependency);
  EXPECT_EQ(add("D", "@X"), Error::None);
  EXPECT_EQ(add("A", "D"), Error::CircularDependency);
}

TEST_F(GroupDependencies, of_sets_hold_for_each_of_their_groups) {
  make_set(c_, "X", {"A"});
  make_set(c_, "Y", {"B"});
  EXPECT_EQ(add("@X", "@Y"), Error::None);
  EXPECT_EQ(add("B", "A"), Error::CircularDependency);
  EXPECT_EQ(add("B", "@X"), Error::CircularDependency);
  EXPECT_EQ(add("@Y", "@X"), Error::InvalidParameter);
  EXPECT_EQ(add("@Y", "@Y"), Error::InvalidParameter);
  EXPECT_EQ(add("@X", "@Y"), Error::DependencyAlreadyExists);
  EXPECT_EQ(expression("@X"), "[Y]");
}

TEST_F(GroupDependencies, of_sets_without_groups_are_refused) {
  make_set(c_, "X", {"A"});
  make_set(c_, "Empty", {});
  EXPECT_EQ(add("@X", "@Empty"), Error::InvalidParameter);
  EXPECT_EQ(add("@Empty", "@X"), Error::InvalidParameter);
  EXPECT_EQ(set("@X", "Empty"), Error::InvalidParameter);
  EXPECT_EQ(expression("@X"), "");
}

// A plain model: a group waits for its providers and, unless it is in the global set, for the groups of that set.
struct WaitModel {
  std::set<std::pair<char, char>> edges;  // dependent, provider
  std::set<char> global;

  bool has_cycle() const {
    std::set<char> waiting{'A', 'B', 'C', 'D', 'E', 'F'};
    const auto can_start = [&](char group) {
      return std::ranges::none_of(waiting, [&](char other) {
        return edges.contains({group, other}) || (!global.contains(group) && global.contains(other));
      });
    };
    while (!waiting.empty()) {
      const auto next = std::ranges::find_if(waiting, can_start);
      if (next == waiting.end()) return true;
      waiting.erase(next);
    }
    return false;
  }
};

TEST_F(GroupDependencies, refuse_exactly_the_random_changes_that_make_a_cycle) {
  make_set(c_, "G", {}, [](Record& key) { key.set_number("IsGlobal", 1); });
  std::mt19937 random(1);
  WaitModel model;
  for (int step = 0; step < 1'000 && !HasFailure(); ++step) {
    const char one = static_cast<char>('A' + random() % 6), other = static_cast<char>('A' + random() % 6);
    const std::string group(1, one), provider(1, other);
    WaitModel next = model;
    Error answer = Error::None;
    if (one != other && random() % 2 == 0) {
      const bool had_it = next.edges.erase({one, other}) != 0;
      if (!had_it) next.edges.insert({one, other});
      answer = had_it ? remove(group, provider) : add(group, provider);
    } else if (next.global.erase(one) != 0) {
      answer = remove_group_from_set(context_, c_.id, c_.ids.at(group)).error();
    } else {
      next.global.insert(one);
      answer = add_group_to_set(context_, c_.id, c_.ids.at("G"), c_.ids.at(group)).error();
    }
    EXPECT_EQ(answer, next.has_cycle() ? Error::CircularDependency : Error::None) << "step " << step;
    if (answer == Error::None) model = next;
  }
}

TEST_F(GroupDependencies, of_a_global_set_are_on_global_ones_only) {
  const auto global = [](Record& key) { key.set_number("IsGlobal", 1); };
  make_set(c_, "G", {"A"}, global);
  make_set(c_, "H", {"B"}, global);
  make_set(c_, "X", {"C"});
  EXPECT_EQ(add("@G", "@X"), Error::InvalidParameter);
  EXPECT_EQ(add("@G", "@H"), Error::None);
  EXPECT_EQ(add("@X", "@H"), Error::None) << "not needed, and allowed";
  EXPECT_EQ(add("A", "D"), Error::CircularDependency) << "D waits for all that is global";
  EXPECT_EQ(add("D", "A"), Error::None);
}

TEST_F(GroupDependencies, joining_a_set_closes_no_circle) {
  make_set(c_, "X", {"A"});
  make_set(c_, "Y", {"B"});
  ASSERT_EQ(add("C", "@X"), Error::None);
  EXPECT_EQ(add_group_to_set(context_, c_.id, c_.ids.at("X"), c_.ids.at("C")).error(), Error::CircularDependency);
  EXPECT_EQ(groups_of(c_, "X"), "A");
  ASSERT_EQ(add("@Y", "@X"), Error::None);
  ASSERT_EQ(add("A", "D"), Error::None);
  EXPECT_EQ(add_group_to_set(context_, c_.id, c_.ids.at("Y"), c_.ids.at("D")).error(), Error::CircularDependency);
  EXPECT_EQ(add_group_to_set(context_, c_.id, c_.ids.at("Y"), c_.ids.at("C")).error(), Error::None);
}

TEST_F(GroupDependencies, are_set_by_names_or_ids_and_told_by_ids) {
  make_set(c_, "Set", {"B"});
  EXPECT_EQ(set("A", "[b] and (" + c_.ids.at("C") + " and [SET] and B)"), Error::None);
  EXPECT_EQ(expression("A"), "[B] and [C] and [Set]");
  EXPECT_EQ(set("A", "D"), Error::None) << "instead of the others";
  EXPECT_EQ(expression("A"), "[D]");
  EXPECT_EQ(set("A", ""), Error::None);
  EXPECT_EQ(expression("A"), "");
}

TEST_F(GroupDependencies, name_a_group_rather_than_a_set) {
  make_set(c_, "B", {"C"});  // the fixture tells the set by this name from here on
  ASSERT_EQ(set("A", "B"), Error::None);
  EXPECT_EQ(expression("A").find("[B]"), std::string::npos);
  make_set(c_, "X", {"D"});
  ASSERT_EQ(set("@X", "B"), Error::None) << "a set depends on sets only";
  EXPECT_EQ(expression("@X"), "[B]");
}

TEST_F(GroupDependencies, that_cannot_be_are_refused_and_change_nothing) {
  make_set(c_, "X", {"B"});
  ASSERT_EQ(set("A", "C"), Error::None);
  EXPECT_EQ(set("A", "B or C"), Error::InvalidParameter);
  EXPECT_EQ(set("A", "B C"), Error::InvalidParameter);
  EXPECT_EQ(set("A", "no"), Error::GroupNotFound);
  EXPECT_EQ(set("@X", "A"), Error::GroupSetNotFound);
  EXPECT_EQ(set("A", "B and A"), Error::CircularDependency);
  EXPECT_EQ(set("C", "A"), Error::CircularDependency);
  EXPECT_EQ(expression("A"), "[C]");
  EXPECT_EQ(expression("C"), "");
}

TEST_F(GroupDependencies, of_what_is_gone_say_so) {
  const GroupOrSet a = object(c_, "A"), no{false, "no"}, no_set{true, "no"};
  EXPECT_EQ(add_group_dependency(context_, c_.id, no, a).error(), refusal::kGroupGone);
  EXPECT_EQ(add_group_dependency(context_, c_.id, a, no).error(), refusal::kGroupGone);
  EXPECT_EQ(add_group_dependency(context_, c_.id, no_set, a).error(), Error::GroupSetNotAvailable);
  EXPECT_EQ(add_group_dependency(context_, c_.id, a, no_set).error(), Error::GroupSetNotAvailable);
  EXPECT_EQ(remove_group_dependency(context_, c_.id, no_set, a).error(), Error::GroupSetNotAvailable);
  EXPECT_EQ(remove_group_dependency(context_, c_.id, a, no).error(), refusal::kGroupGone);
  EXPECT_EQ(set_group_dependency_expression(context_, c_.id, no, "").error(), refusal::kGroupGone);
}

// ---- of several clusters
// --------------------------------------------------------------------------------------------------

class CrossCluster : public GroupDependencies {
 protected:
  CrossCluster() {
    make_groups(d_, {"P", "Q"});
    make_set(c_, "X", {"A"});
    make_set(d_, "Y", {"P"});
  }
  Error add_cross(const Cluster& in, const std::string& set, const std::string& cluster, const std::string& other) {
    return add_cross_cluster_dependency(context_, in.id, in.ids.at(set), cluster, other).error();
  }
  Error remove_cross(const std::string& set, const std::string& cluster, const std::string& other) {
    return remove_cross_cluster_dependency(context_, c_.id, c_.ids.at(set), cluster, other).error();
  }
  Names entries(const std::string& set) { return read(set_key(c_, c_.ids.at(set)))->list("CrossClusterProviders"); }

  Cluster d_ = cluster("C2", "M1");
};

TEST_F(CrossCluster, dependencies_are_kept_by_the_names_of_both) {
  EXPECT_EQ(add_cross(c_, "X", "c2", "y"), Error::None);
  EXPECT_EQ(entries("X"), Names{"C2\\Y"});
  EXPECT_EQ(add_cross(c_, "X", "C2", "Y"), Error::DependencyAlreadyExists);
  EXPECT_EQ(remove_cross("X", "C2", "no"), Error::DependencyNotFound);
  EXPECT_EQ(remove_cross("X", "C2", "y"), Error::None);
  EXPECT_EQ(entries("X"), Names{});
  EXPECT_EQ(remove_cross("X", "C2", "Y"), Error::DependencyNotFound);
}

TEST_F(CrossCluster, other_cluster_may_be_called_by_a_node_of_it) {
  EXPECT_EQ(add_cross(c_, "X", "M1", "Y"), Error::None);
  EXPECT_EQ(entries("X"), Names{"C2\\Y"});
  EXPECT_EQ(remove_cross("X", "m1", "Y"), Error::None);
}

TEST_F(CrossCluster, what_is_not_there_says_so) {
  EXPECT_EQ(add_cross(c_, "X", "C9", "Y"), Error::RpcServerUnavailable);
  EXPECT_EQ(add_cross(c_, "X", "C2", "no"), Error::GroupSetNotFound);
  EXPECT_EQ(add_cross(c_, "X", "C1", "X"), Error::InvalidParameter) << "that is here";
  EXPECT_EQ(add_cross_cluster_dependency(context_, c_.id, "no", "C2", "Y").error(), Error::GroupSetNotAvailable);
  make_set(c_, "Empty", {});
  make_set(d_, "Empty", {});
  EXPECT_EQ(add_cross(c_, "Empty", "C2", "Y"), Error::InvalidParameter);
  EXPECT_EQ(add_cross(c_, "X", "C2", "Empty"), Error::InvalidParameter);
  EXPECT_EQ(entries("X"), Names{});
}

TEST_F(CrossCluster, do_not_go_in_a_circle) {
  ASSERT_EQ(add_cross(c_, "X", "C2", "Y"), Error::None);
  EXPECT_EQ(add_cross(d_, "Y", "C1", "X"), Error::InvalidParameter);
  make_set(d_, "Z", {"Q"});
  ASSERT_EQ(add_group_dependency(context_, d_.id, object(d_, "@Y"), object(d_, "@Z")).error(), Error::None);
  EXPECT_EQ(add_cross(d_, "Z", "C1", "X"), Error::InvalidParameter);
  make_set(c_, "W", {"B"});
  EXPECT_EQ(add_cross(d_, "Z", "C1", "W"), Error::None);
  EXPECT_EQ(add("B", "A"), Error::CircularDependency) << "through the other cluster and back";
}

TEST_F(CrossCluster, are_removed_when_the_other_one_is_no_more) {
  ASSERT_EQ(add_cross(c_, "X", "C2", "Y"), Error::None);
  ASSERT_TRUE(condemn(context_, d_.id, "attempt"));
  ASSERT_TRUE(forget_condemned(context_, d_.id, "attempt"));
  EXPECT_EQ(remove_cross("X", "C2", "Y"), Error::None);
}

}  // namespace
}  // namespace clus::model::test
