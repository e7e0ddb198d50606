// What changes a resource that rests does not read its group, and leaves nothing undone that a look would do.
#include <random>

#include "../formats.hpp"
#include "hosted.hpp"
#include "model/groups/owners.hpp"
#include "model/properties/properties.hpp"
#include "model/resources/dependencies.hpp"
#include "model/state/refusals.hpp"

namespace clus::model::test {
namespace {

class Resting : public Hosted {
 protected:
  Resting() { configured_ = {}; }

  void fill(std::size_t count, const std::string& type = "Generic Service") {
    while (all_.size() < count) all_.push_back(add("R" + std::to_string(++made_), type));
  }
  Status set_number(const std::string& id, bool common, const char* name, std::uint32_t number) {
    Record record;
    record.set_number(name, number);
    const ListedProperty listed{name, {listed_value(record.values.front(), format_of(ValueType::Number))}};
    return set_properties(by_, cluster_, {ObjectKind::Resource, id}, common, {listed}, false);
  }
  Status need(const std::string& id, const std::string& on) {
    return set_dependency_expression(by_, cluster_, id, "[" + on + "]");
  }
  std::size_t rows_of(const std::function<Status()>& call) {
    const std::size_t before = store_.rows_read + store_.rows_in_transactions;
    EXPECT_EQ(call().error(), Error::None);
    return store_.rows_read + store_.rows_in_transactions - before;
  }
  bool look_changes_anything() {
    EXPECT_TRUE(settle_groups(by_, cluster_));
    Everything before = everything();
    EXPECT_TRUE(change_conditions(by_, cluster_, [&](Transaction&, Hosting& hosting) -> Status {
      hosting.put_on_agenda(group_);
      return {};
    }));
    Everything after = everything();
    for (Everything* each : {&before, &after}) each->erase(keys::seq(cluster_));  // it tells who wrote last
    return after != before;
  }

  // Returns the rows that each call reads, among resources that come in pairs.
  std::vector<std::size_t> rows_among(std::size_t count) {
    const std::size_t first = all_.size();
    fill(count);
    for (std::size_t i = first + 5; i < count; i += 2) EXPECT_TRUE(need(all_[i], all_[i - 1]));
    const std::string low = all_[first], middle = all_[first + 1], top = all_[first + 2];
    return {rows_of([&] { return need(top, middle); }),
            rows_of([&] { return need(middle, low); }),
            rows_of([&] { return set_number(middle, false, "Port", 1); }),
            rows_of([&] { return set_number(middle, true, "RestartThreshold", 5); }),
            rows_of([&] { return remove_possible_owner(by_, cluster_, middle, 3); }),
            rows_of([&] { return remove_dependency(by_, cluster_, middle, low); }),
            rows_of([&] { return may_depend(by_, cluster_, middle, low); }),
            rows_of([&] { return add_dependency(by_, cluster_, middle, low); }),
            rows_of([&] { return delete_resource(by_, cluster_, top); })};
  }

  const Context by_ = program();
  std::vector<std::string> all_;
  int made_ = 0;
};

TEST_F(Resting, resources_change_by_as_many_reads_in_a_larger_group) {
  const auto few = rows_among(120);
  EXPECT_EQ(rows_among(300), few);
  EXPECT_FALSE(look_changes_anything());
}

TEST_F(Resting, resources_change_by_as_many_reads_beside_one_that_runs) {
  ASSERT_TRUE(online_resource(by_, cluster_, app_, {}));
  const auto few = rows_among(120);
  EXPECT_EQ(rows_among(300), few);
  EXPECT_FALSE(look_changes_anything());
}

TEST_F(Resting, a_resource_that_another_needs_is_not_deleted) {
  rows_among(120);
  for (const std::size_t i : {4U, 118U})  // one expression stands in the key itself, and one in a row of its own
    EXPECT_EQ(delete_resource(by_, cluster_, all_[i]).error(), Error::DependentExists);
}

TEST_F(Resting, a_resource_leaves_the_configuration_of_the_program_with_its_group) {
  ASSERT_TRUE(set_number(app_, false, "Port", 1));
  configured_ = {.start_ms = 70, .is_default = false};
  ASSERT_TRUE(set_number(app_, false, "Port", 2));
  EXPECT_FALSE(look_changes_anything());
}

TEST_F(Resting, a_chain_has_100_resources_wherever_it_is_joined) {
  fill(101);
  for (std::size_t i = 1; i < all_.size(); ++i) ASSERT_TRUE(i == 50 || need(all_[i], all_[i - 1]));
  EXPECT_EQ(need(all_[50], all_[49]).error(), refusal::kTreeTooDeep);
  EXPECT_EQ(need(all_[50], all_[48]).error(), Error::None);
}

TEST_F(Resting, no_change_leaves_anything_to_a_look) {
  std::mt19937 random(7);
  const char* const types[] = {"Generic Service", "Generic Service", "Network Name", "IP Address", "File Server"};
  for (int step = 0; step < 1'500; ++step) {
    if (all_.size() < 2 || (all_.size() < 5 && random() % 4 == 0)) {
      fill(all_.size() + 1, types[random() % std::size(types)]);
      (void)set_number(all_.back(), false, "Port", 1);  // a new resource alone gets no look
    }
    const std::string one = all_[random() % all_.size()], other = all_[random() % all_.size()];
    const std::string third = all_[random() % all_.size()];
    const auto node = static_cast<std::uint32_t>(1 + random() % 3), bit = static_cast<std::uint32_t>(random() % 2);
    const std::function<Status()> changes[] = {
        [&] { return need(one, other); },
        [&] { return set_dependency_expression(by_, cluster_, one, "[" + other + "] or [" + third + "]"); },
        [&] { return set_dependency_expression(by_, cluster_, one, ""); },
        [&] { return add_dependency(by_, cluster_, one, other); },
        [&] { return remove_dependency(by_, cluster_, one, other); },
        [&] { return set_number(one, true, "RestartAction", bit); },
        [&] { return add_possible_owner(by_, cluster_, one, node); },
        [&] { return remove_possible_owner(by_, cluster_, one, node); },
        [&] { return online_resource(by_, cluster_, one, {}); },
        [&] { return offline_resource(by_, cluster_, one, {}); },
        [&] { return bit ? online_group(by_, cluster_, group_, {}) : offline_group(by_, cluster_, group_); },
        [&] { return bit ? pause_node(by_, cluster_, node) : resume_node(by_, cluster_, node, {}); },
        [&] {
          const Status deleted = delete_resource(by_, cluster_, one);
          if (deleted) std::erase(all_, one);
          return deleted;
        }};
    const std::size_t change = random() % std::size(changes);
    (void)changes[change]();
    const bool is_of_resource = change < 8 || change == 12;
    ASSERT_FALSE(look_changes_anything() && is_of_resource) << "step " << step << ", change " << change;
  }
}

}  // namespace
}  // namespace clus::model::test
