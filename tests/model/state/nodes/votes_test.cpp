#include "model/state/nodes/votes.hpp"

#include "../../fixture.hpp"
#include "model/hosting/reconcile.hpp"
#include "model/state/nodes/node_rows.hpp"
#include "model/state/nodes/quorum.hpp"
#include "model/top/enumerate.hpp"

namespace clus::model::test {
namespace {

class ManyNodes : public ModelTest {
 protected:
  std::string cluster_of(const std::string& name, int count) {
    std::vector<std::string> nodes;
    for (int i = 1; i <= count; ++i) nodes.push_back(name + "N" + std::to_string(i));
    return make(plan_of(name, nodes)).cluster_id;
  }

  std::uint32_t add(const std::string& cluster_id) {
    const std::string name = "Added" + std::to_string(++added_);
    const auto number = add_member(context_, cluster_id, name, name);
    EXPECT_EQ(number.error(), Error::None);
    if (!number) return 0;
    EXPECT_EQ(member_up(context_, cluster_id, name, *number).error(), Error::None);
    return *number;
  }

  void take_weight(const std::string& cluster_id, std::uint32_t number) {
    const Status done = run(context_, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
      Record key = tx.read(keys::reg(cluster_id, node_path(number))).value_or(Record{});
      key.set_number(kNodeWeight, 0);
      tx.write(keys::reg(cluster_id, node_path(number)), key);
      votes_are_changed(tx, context_, cluster_id);
      return {};
    });
    EXPECT_EQ(done.error(), Error::None);
  }

  // The view says what the rows say, and counting all votes changes none.
  void expect_as_stored(const std::string& cluster_id, ViewCache& views) {
    const Everything before = everything();
    const Status done = run(context_, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
      votes_are_changed(tx, context_, cluster_id);
      return {};
    });
    EXPECT_EQ(done.error(), Error::None);
    EXPECT_TRUE(everything() == before);
    const auto followed = views.get(context_);
    const auto whole = read_view(context_, cluster_id);
    ASSERT_TRUE(followed && whole);
    EXPECT_EQ(words_of(**followed), words_of(*whole));
  }

  static std::string words_of(const ClusterView& view) {
    std::string text = std::to_string(view.next_due_ms);
    for (const NodeView& node : view.nodes)
      for (const std::uint32_t number : {node.number, static_cast<std::uint32_t>(node.state), node.vote, node.serial})
        text += ' ' + node.name + ':' + std::to_string(number);
    return text;
  }

  int added_ = 0;
};

TEST_F(ManyNodes, the_interface_of_one_is_found_without_reading_the_others) {
  const std::string id = cluster_of("C", 40);
  const std::size_t before = store_.rows_read + store_.rows_in_transactions;
  const auto found = list_interfaces(context_, id, "cn4", "");
  ASSERT_TRUE(found && found->size() == 1);
  EXPECT_EQ(found->front().name, "CN4 - Ethernet");
  EXPECT_LT(store_.rows_read + store_.rows_in_transactions - before, 10U);
}

TEST_F(ManyNodes, whatever_happens_between_two_adds_counts) {
  const std::string id = cluster_of("C", 40);
  ViewCache views(id);
  const std::function<void()> changes[] = {[] {},
                                           [&] { take_weight(id, 7); },
                                           [&] { EXPECT_EQ(take_nodes_down(context_, id, {9}).error(), Error::None); },
                                           [&] { EXPECT_EQ(pause_node(context_, id, 3, {}).error(), Error::None); },
                                           [&] { EXPECT_EQ(remove_member(context_, id, 5, {}).error(), Error::None); },
                                           [&] { EXPECT_EQ(bring_nodes_up(context_, id, {9}).error(), Error::None); },
                                           [&] {
                                             for (std::uint32_t number = 10; number < 30; ++number)
                                               take_weight(id, number);
                                           },
                                           [&] {
                                             take_weight(id, 31);
                                             EXPECT_EQ(inner().compact(*inner().catch_up()).error(), Error::None);
                                           }};
  for (const auto& change : changes) {
    change();
    expect_as_stored(id, views);
    add(id);
    expect_as_stored(id, views);
  }
}

TEST_F(ManyNodes, the_number_of_one_that_has_left_is_given_again) {
  const std::string id = cluster_of("C", 40);
  EXPECT_EQ(add(id), 41U);
  ASSERT_EQ(remove_member(context_, id, 17, {}).error(), Error::None);
  EXPECT_EQ(add(id), 17U);
  EXPECT_EQ(add(id), 42U);
}

}  // namespace
}  // namespace clus::model::test
