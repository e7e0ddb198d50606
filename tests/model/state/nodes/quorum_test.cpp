#include "model/state/faults/stored_faults.hpp"
#include "model/state/nodes/quorum.hpp"
#include "model/state/nodes/witness.hpp"

#include "../../fixture.hpp"
#include "failover/world.hpp"
#include "model/cluster/witness.hpp"
#include "model/groups/groups.hpp"
#include "model/registry/registry.hpp"
#include "model/resources/resources.hpp"
#include "model/state/objects/status.hpp"

namespace clus::model::test {
namespace {

class ClusterQuorum : public ModelTest {
 protected:
  std::string make_group() { return *create_group(context_, c_, "A", 9'999, 1); }
  std::string make_resource(const std::string& group, const std::string& type) {
    return *create_resource(context_, c_, group, "R", type, false);
  }

  std::string make_witness() {
    const std::string group = make_group(), witness = make_resource(group, "File Share Witness");
    EXPECT_EQ(online_group(context_, c_, group, {}).error(), Error::None);
    EXPECT_EQ(choose_quorum(context_, c_, witness, std::nullopt, quorum_type::kHybrid).error(), Error::None);
    return witness;
  }

  void set(const std::string& path, const std::string& name, const Value& value) {
    const auto key = registry::open(context_, *registry::open_root(context_, c_), path);
    ASSERT_TRUE(registry::set_value(context_, *key, name, static_cast<std::uint32_t>(value.type), value.data));
  }
  void set_value(const std::string& path, const std::string& name, std::uint32_t number) {
    Record record;
    record.set_number(name, number);
    set(path, name, record.values.front());
  }
  void set_text(const std::string& path, const std::string& name, const std::string& text) {
    Record record;
    record.set_text(name, text);
    set(path, name, record.values.front());
  }

  // Time passes, and somebody looks.
  void pass(Millis ms) { pass(ms, context_); }
  void pass(Millis ms, Context context) {
    clock_.now_ms += ms;
    ASSERT_TRUE(settle(context, c_, 1'000, [](const std::string&) { return Error::None; }));
  }

  std::optional<std::string> resource_group(const std::string& id) {
    const auto row = read(keys::run_resource(c_, id));
    return row ? std::optional(row->text(value::kGroup)) : std::nullopt;
  }

  // The votes of all nodes by number, and whether there is a quorum.
  std::string votes() {
    const auto view = read_view(context_, c_);
    std::string text;
    for (const auto& node : view->nodes) text += std::to_string(node.vote);
    return text + (view->quorum ? "" : " lost");
  }
  std::string after_down(std::vector<std::uint32_t> numbers) {
    EXPECT_EQ(take_nodes_down(context_, c_, numbers).error(), Error::None);
    return votes();
  }
  std::string after_up(std::vector<std::uint32_t> numbers) {
    EXPECT_EQ(bring_nodes_up(context_, c_, numbers).error(), Error::None);
    return votes();
  }

  const std::string c_ = make(plan_of("C1", {"N1", "N2", "N3"})).cluster_id;
};

TEST_F(ClusterQuorum, votes_follow_the_nodes_to_the_last_one) {
  EXPECT_EQ(votes(), "111");
  EXPECT_EQ(after_down({3}), "100");
  EXPECT_EQ(after_down({2}), "100");
  EXPECT_EQ(after_up({2}), "100");
  EXPECT_EQ(after_up({3}), "111");
}

TEST_F(ClusterQuorum, is_lost_with_the_node_that_has_the_vote_and_comes_back_with_it) {
  EXPECT_EQ(after_down({3}), "100");
  EXPECT_EQ(after_down({1}), "100 lost");
  EXPECT_EQ(after_up({3}), "100 lost") << "it has no vote";
  EXPECT_EQ(after_up({1}), "111");
}

TEST_F(ClusterQuorum, is_lost_when_most_go_at_once) {
  EXPECT_EQ(after_down({1, 2}), "111 lost");
  EXPECT_EQ(take_nodes_down(context_, c_, {1}).error(), Error::NodeAlreadyDown);
  EXPECT_EQ(after_up({2}), "010") << "two of three: a majority, and one of the two yields";
}

TEST_F(ClusterQuorum, once_lost_stops_all_groups_and_starts_them_when_it_is_back) {
  const std::string group = make_group();
  const std::string resource = make_resource(group, "Generic Service");
  ASSERT_EQ(online_group(context_, c_, group, {}).error(), Error::None);
  EXPECT_EQ(resource_status(context_, c_, resource)->state, ResourceState::Online);
  ASSERT_EQ(cut_quorum(context_, c_).error(), Error::None);
  EXPECT_EQ(resource_status(context_, c_, resource)->state, ResourceState::Offline);
  EXPECT_EQ(create_group(context_, c_, "B", 9'999, 1).error(), Error::RpcServerUnavailable);
  EXPECT_EQ(cut_quorum(context_, c_).error(), Error::NodeAlreadyDown);
  ASSERT_EQ(restore_quorum(context_, c_).error(), Error::None);
  EXPECT_EQ(resource_status(context_, c_, resource)->state, ResourceState::Online);
  EXPECT_EQ(restore_quorum(context_, c_).error(), Error::NodeAlreadyUp);
}

TEST_F(ClusterQuorum, fixed_votes_stay_as_they_are) {
  set_value("", "DynamicQuorum", 0);
  EXPECT_EQ(after_down({3}), "111");
  EXPECT_EQ(after_down({2}), "111 lost");
  EXPECT_EQ(after_up({2}), "111");
}

TEST_F(ClusterQuorum, witness_keeps_half_of_the_nodes_alive) {
  const std::string group = make_group();
  const std::string witness = make_resource(group, "File Share Witness");
  EXPECT_EQ(choose_quorum(context_, c_, witness, std::nullopt, quorum_type::kHybrid).error(), Error::ResourceNotOnline);
  ASSERT_EQ(online_group(context_, c_, group, {}).error(), Error::None);
  ASSERT_EQ(choose_quorum(context_, c_, witness, std::nullopt, quorum_type::kHybrid).error(), Error::None);
  EXPECT_EQ(resource_status(context_, c_, witness)->group, "Cluster Group");
  EXPECT_EQ(after_down({3}), "110") << "the witness makes it three";
  EXPECT_EQ(after_down({1}), "110") << "three votes stay";
  EXPECT_EQ(after_up({1, 3}), "111");
  EXPECT_EQ(delete_resource(context_, c_, witness).error(), Error::QuorumResource);
  EXPECT_EQ(quorum_choice(context_, c_)->resource, "R");
}

TEST_F(ClusterQuorum, two_nodes_keep_their_votes_when_the_witness_fails) {
  const std::string witness = make_witness();
  EXPECT_EQ(after_down({3}), "110");
  ASSERT_EQ(fail_resource(context_, c_, witness, Error::GenFailure).error(), Error::None);
  EXPECT_EQ(votes(), "110");
  EXPECT_EQ(after_down({2}), "110 lost");
}

TEST_F(ClusterQuorum, is_lost_with_the_witness_that_half_of_the_nodes_need_and_back_with_it) {
  const std::string witness = make_witness();
  set_value("", "DynamicQuorum", 0);
  EXPECT_EQ(after_down({3}), "111");
  ASSERT_EQ(add_member(context_, c_, "attempt", "N4").error(), Error::None);
  ASSERT_EQ(member_up(context_, c_, "attempt", 4).error(), Error::None);
  EXPECT_EQ(after_down({4}), "1111") << "two of four, and the witness";
  ASSERT_EQ(fail_resource(context_, c_, witness, Error::GenFailure).error(), Error::None);
  EXPECT_EQ(votes(), "1111 lost") << "at once";
  EXPECT_EQ(create_group(context_, c_, "B", 9'999, 1).error(), Error::RpcServerUnavailable);
  pass(1'000);
  EXPECT_EQ(votes(), "1111") << "when its delay of a restart is over";
  EXPECT_EQ(resource_status(context_, c_, witness)->state, ResourceState::Online);
}

TEST_F(ClusterQuorum, lost_with_the_witness_is_back_although_the_clock_is_set_back) {
  clock_.now_ms = 10'000'000;
  const std::string witness = make_witness();
  set_value("", "DynamicQuorum", 0);
  set_value("Nodes\\3", "NodeWeight", 0);
  EXPECT_EQ(after_down({2}), "110");
  ASSERT_EQ(fail_resource(context_, c_, witness, Error::GenFailure).error(), Error::None);
  EXPECT_EQ(votes(), "110 lost");
  pass(-5'000'000);
  EXPECT_EQ(votes(), "110");
}

TEST_F(ClusterQuorum, lost_with_the_witness_is_back_with_more_nodes_too) {
  const std::string witness = make_witness();
  set_value("Resources\\" + witness, "RestartAction", 0);
  set_value("", "DynamicQuorum", 0);
  set_value("Nodes\\3", "NodeWeight", 0);
  EXPECT_EQ(votes(), "110");
  EXPECT_EQ(after_down({2}), "110");
  ASSERT_EQ(fail_resource(context_, c_, witness, Error::GenFailure).error(), Error::None);
  EXPECT_EQ(votes(), "110 lost");
  pass(10'000'000);
  EXPECT_EQ(votes(), "110 lost") << "nobody is to try it again";
  EXPECT_EQ(after_up({2}), "110");
}

TEST_F(ClusterQuorum, lost_with_a_witness_that_decides_alone_is_restored) {
  const std::string witness = make_witness();
  set_value("Resources\\" + witness, "RestartAction", 0);
  ASSERT_EQ(choose_quorum(context_, c_, witness, std::nullopt, quorum_type::kLegacy).error(), Error::None);
  EXPECT_EQ(votes(), "000");
  ASSERT_EQ(fail_resource(context_, c_, witness, Error::GenFailure).error(), Error::None);
  EXPECT_EQ(votes(), "000 lost") << "with all nodes up";
  EXPECT_EQ(restore_quorum(context_, c_).error(), Error::None);
  EXPECT_EQ(votes(), "000");
  EXPECT_EQ(restore_quorum(context_, c_).error(), Error::NodeAlreadyUp);
}

TEST_F(ClusterQuorum, is_back_on_the_node_where_the_witness_works) {
  const std::string witness = make_witness(), core = *resource_group(witness);
  ASSERT_EQ(choose_quorum(context_, c_, witness, std::nullopt, quorum_type::kLegacy).error(), Error::None);
  const Context context = context_;
  const auto fail_on = [&](const std::vector<std::string>& nodes) {
    EXPECT_TRUE(run(context, {keys::seq(c_)}, [&](Transaction& tx) -> Status {
      StoredFaults(tx, c_).replace({{.id = witness, .step = faults::Step::Start, .nodes = nodes, .status = Error::GenFailure}});
      return {};
    }));
  };
  fail_on({"N1", "N2", "N3"});
  ASSERT_EQ(fail_resource(context, c_, witness, Error::GenFailure).error(), Error::None);
  EXPECT_EQ(votes(), "000 lost");
  pass(1'000, context);
  EXPECT_EQ(votes(), "000 lost") << "it works nowhere";
  EXPECT_EQ(restore_quorum(context, c_).error(), Error::NodeAlreadyUp);
  fail_on({"N1", "N3"});
  pass(1'000, context);
  EXPECT_EQ(votes(), "000 lost") << "nobody has tried it since";
  pass(3'600'000, context);
  EXPECT_EQ(votes(), "000");
  EXPECT_EQ(read(keys::run_group(c_, core))->number(value::kOwner), 2u);
  EXPECT_EQ(resource_status(context_, c_, witness)->state, ResourceState::Online);
}

TEST_F(ClusterQuorum, a_witness_that_is_tried_leaves_a_delay_to_its_start) {
  const std::string witness = make_witness();
  ASSERT_EQ(choose_quorum(context_, c_, witness, std::nullopt, quorum_type::kLegacy).error(), Error::None);
  ASSERT_TRUE(run(context_, {keys::seq(c_)}, [&](Transaction& tx) -> Status {
    StoredFaults(tx, c_).replace({{.id = witness, .step = faults::Step::Start, .times = 1, .delay_ms = 3'000}});
    return {};
  }));
  ASSERT_EQ(fail_resource(context_, c_, witness, Error::GenFailure).error(), Error::None);
  pass(1'000);
  EXPECT_EQ(resource_status(context_, c_, witness)->state, ResourceState::OnlinePending);
}

TEST_F(ClusterQuorum, rules_that_would_outvote_those_that_are_up_wait_for_more) {
  EXPECT_EQ(after_down({3}), "100");
  EXPECT_EQ(after_down({2}), "100");
  set_value("", "DynamicQuorum", 0);
  EXPECT_EQ(votes(), "100") << "one of three would be the minority";
  EXPECT_EQ(after_up({3}), "111");
  EXPECT_EQ(after_down({3}), "111 lost");
}

TEST_F(ClusterQuorum, values_of_the_registry_count_at_once) {
  set_value("Nodes\\2", "NodeWeight", 0);
  EXPECT_EQ(votes(), "100") << "one of the two left yields";
  set_value("", "LowerQuorumPriorityNodeID", 1);
  EXPECT_EQ(votes(), "001");
  set_value("", "DynamicQuorum", 0);
  EXPECT_EQ(votes(), "101");
  const registry::Key node = *registry::open(context_, *registry::open_root(context_, c_), "nodes\\2");
  ASSERT_EQ(registry::remove_value(context_, node, "nodeweight").error(), Error::None);
  EXPECT_EQ(votes(), "111") << "as if nobody had set it";
  int failed = 0;
  const std::vector<registry::BatchCommand> batch{{registry::Command::SetValue, "NodeWeight", 4, std::string(4, 0)},
                                                  {registry::Command::SetValue, "Other", 4, std::string(4, 0)}};
  ASSERT_EQ(registry::commit_batch(context_, node, batch, failed).error(), Error::None);
  EXPECT_EQ(votes(), "101");
}

TEST_F(ClusterQuorum, weight_of_the_only_voter_goes_to_another) {
  EXPECT_EQ(after_down({3}), "100");
  set_value("Nodes\\1", "NodeWeight", 0);
  EXPECT_EQ(votes(), "010");
  EXPECT_EQ(after_down({1}), "010");
}

TEST_F(ClusterQuorum, key_of_the_registry_is_what_was_chosen) {
  const std::string witness = make_witness();
  set_text("Quorum", "Resource", "");
  EXPECT_EQ(quorum_choice(context_, c_)->resource, "");
  EXPECT_EQ(quorum_choice(context_, c_)->type, quorum_type::kNodeMajority);
  EXPECT_EQ(after_down({3}), "100") << "no witness votes";
  set_text("Quorum", "Resource", witness);
  EXPECT_EQ(quorum_choice(context_, c_)->resource, "R");
  EXPECT_EQ(votes(), "110");
  EXPECT_EQ(delete_resource(context_, c_, witness).error(), Error::QuorumResource);
  set_text("Quorum", "Resource", "no such");
  EXPECT_EQ(votes(), "100");
  EXPECT_EQ(offline_resource(context_, c_, witness, {}).error(), Error::None);
}

TEST_F(ClusterQuorum, stopped_witness_stays_offline_and_hands_over_its_vote) {
  const std::string witness = make_witness();
  ASSERT_EQ(*add_member(context_, c_, "attempt", "N4"), 4u);
  ASSERT_TRUE(member_up(context_, c_, "attempt", 4));
  ASSERT_EQ(offline_resource(context_, c_, witness, {}).error(), Error::None);
  EXPECT_EQ(votes(), "1110");
  set_value("", kYieldingNode, 2);
  EXPECT_EQ(after_down({1}), "0111");
  EXPECT_EQ(after_up({1}), "1011");
  EXPECT_EQ(resource_status(context_, c_, witness)->state, ResourceState::Offline);
  ASSERT_EQ(online_resource(context_, c_, witness, {}).error(), Error::None);
  EXPECT_EQ(votes(), "1111");
}

TEST_F(ClusterQuorum, stopped_witness_saves_no_quorum_and_starts_when_the_cluster_forms_again) {
  const std::string witness = make_witness();
  EXPECT_EQ(after_down({3}), "110");
  ASSERT_EQ(offline_resource(context_, c_, witness, {}).error(), Error::None);
  EXPECT_EQ(after_down({2}), "110 lost");
  EXPECT_EQ(after_up({2}), "110");
  EXPECT_EQ(resource_status(context_, c_, witness)->state, ResourceState::Online);
  EXPECT_EQ(after_down({2}), "110");
  EXPECT_EQ(offline_resource(context_, c_, witness, {}).error(), Error::InvalidOperationOnQuorum);
}

TEST_F(ClusterQuorum, witness_stays_online_when_its_group_goes_offline) {
  const std::string witness = make_witness(), core = *resource_group(witness);
  EXPECT_EQ(offline_group(context_, c_, core).error(), Error::None);
  EXPECT_EQ(resource_status(context_, c_, witness)->state, ResourceState::Online);
}

TEST_F(ClusterQuorum, eviction_is_judged_by_the_votes_of_the_rest) {
  set_value("", "DynamicQuorum", 0);
  EXPECT_EQ(after_down({3}), "111");
  EXPECT_EQ(evict_member(context_, c_, 1).error(), Error::CantEvictActiveNode);
  EXPECT_EQ(votes(), "111");
  make_witness();
  ASSERT_EQ(evict_member(context_, c_, 1).error(), Error::None) << "one of two, and the witness";
  EXPECT_EQ(votes(), "11");
  ASSERT_EQ(evict_member(context_, c_, 3).error(), Error::None) << "it is down";
  EXPECT_EQ(evict_member(context_, c_, 2).error(), Error::CantEvictActiveNode) << "the last one";
}

TEST_F(ClusterQuorum, lost_refuses_a_new_name_of_the_cluster) {
  ASSERT_EQ(cut_quorum(context_, c_).error(), Error::None);
  EXPECT_EQ(rename_cluster(context_, c_, "C2").error(), Error::RpcServerUnavailable);
  EXPECT_EQ(evict_member(context_, c_, 1).error(), Error::RpcServerUnavailable);
}

TEST_F(ClusterQuorum, evicted_and_added_nodes_vote_no_more_and_from_then_on) {
  ASSERT_EQ(remove_member(context_, c_, 3).error(), Error::None);
  EXPECT_EQ(votes(), "10");
  ASSERT_EQ(*add_member(context_, c_, "attempt", "N4"), 3u);
  EXPECT_EQ(votes(), "100") << "it has none before it is up";
  ASSERT_EQ(member_up(context_, c_, "attempt", 3).error(), Error::None);
  EXPECT_EQ(votes(), "111");
}

}  // namespace
}  // namespace clus::model::test
