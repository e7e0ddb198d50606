#include "model/cluster/members.hpp"

#include "../fixture.hpp"
#include "model/cluster/machine_nodes.hpp"

namespace clus::model {
namespace {

using namespace test;

Error joins(const std::string&) { return Error::None; }

class MembersTest : public ModelTest {
 protected:
  Plan cluster(std::vector<std::string> nodes = {"N1", "N2", "N3"}) {
    return make(plan_of("CL", std::move(nodes), {v4("10.0.0.9", "10.0.0.0")}));
  }
  std::size_t interfaces_of(const Plan& plan, const std::string& number) {
    std::size_t count = 0;
    const auto prefix = keys::reg_children(plan.cluster_id, "NetworkInterfaces");
    const auto found = inner().range({prefix, store::prefix_end(prefix)});
    for (const auto& kv : found->kvs)
      count += decode(kv.value)->text("Node") == number ? 1 : 0;
    return count;
  }
  std::uint32_t owner_of_core(const Plan& plan) {
    return read(keys::run_group(plan.cluster_id, plan.core_group_id))->number(value::kOwner);
  }
};

using Joining = MembersTest;

TEST_F(Joining, added_node_is_joining_with_the_next_number_and_its_interfaces) {
  const Plan plan = cluster();
  const auto number = add_member(context_, plan.cluster_id, "a1", "N4");
  ASSERT_TRUE(number);
  EXPECT_EQ(*number, 4u);
  EXPECT_EQ(members_of(plan), "1 N1 Up, 2 N2 Up, 3 N3 Up, 4 N4 Joining");
  EXPECT_EQ(interfaces_of(plan, "4"), 1u);
}

TEST_F(Joining, added_node_has_on_every_network_the_adapter_that_the_others_have_there) {
  std::vector<Address> addresses;
  for (const char* net : {"10.0.1.", "10.0.2.", "10.0.3.", "10.0.4.", "10.0.5."}) addresses.push_back(v4(std::string(net) + "9", std::string(net) + "0"));
  const Plan plan = make(plan_of("CL", {"N1", "N2"}, addresses));
  ASSERT_TRUE(add_member(context_, plan.cluster_id, "a1", "N3"));
  std::map<std::string, std::set<std::string>> adapters;     // of each network
  std::set<std::string> names;
  const auto prefix = keys::reg_children(plan.cluster_id, "NetworkInterfaces");
  const auto found = inner().range({prefix, store::prefix_end(prefix)});
  for (const auto& kv : found->kvs) {
    const auto interface = decode(kv.value);
    adapters[interface->text("Network")].insert(interface->text("Adapter"));
    if (interface->text("Node") == "3") names.insert(interface->text("Name"));
  }
  EXPECT_EQ(adapters.size(), 5u);
  for (const auto& [network, all] : adapters) EXPECT_EQ(all.size(), 1u) << network;
  EXPECT_EQ(names, (std::set<std::string>{"N3 - Ethernet", "N3 - Ethernet 2", "N3 - Ethernet 3", "N3 - Ethernet 4", "N3 - Ethernet 5"}));
}

TEST_F(Joining, node_is_up_and_the_attempt_over) {
  const Plan plan = cluster({"N1"});
  ASSERT_TRUE(add_member(context_, plan.cluster_id, "a1", "N2"));
  ASSERT_TRUE(member_up(context_, plan.cluster_id, "a1", 2));
  EXPECT_EQ(members_of(plan), "1 N1 Up, 2 N2 Up");
  EXPECT_TRUE(attempts(context_)->empty());
}

TEST_F(Joining, node_of_another_cluster_is_refused) {
  const Plan plan = cluster();
  make(plan_of("OTHER", {"N4"}));
  const auto before = everything();
  EXPECT_EQ(add_member(context_, plan.cluster_id, "a1", "n4").error(), Error::NodeAlreadyMember);
  EXPECT_EQ(add_member(context_, plan.cluster_id, "a1", "N1").error(), Error::NodeAlreadyMember) << "nor one of its own";
  EXPECT_EQ(everything(), before);
}

TEST_F(Joining, node_with_the_name_of_the_cluster_is_refused_also_with_that_to_come) {
  const Plan plan = make(plan_of("CL", {"N1"}, {{"10.0.0.9", "10.0.0.0", 24, false, false}}));
  ASSERT_EQ(rename_cluster(context_, plan.cluster_id, "NEW").error(), Error::ResourcePropertiesStored);
  const auto before = everything();
  for (const char* name : {"cl", "new"}) {
    EXPECT_EQ(may_be_named(context_, plan.cluster_id, name).error(), Error::InvalidName);
    EXPECT_EQ(add_member(context_, plan.cluster_id, "A1", name).error(), Error::InvalidName);
  }
  EXPECT_EQ(everything(), before);
  EXPECT_TRUE(may_be_named(context_, plan.cluster_id, "N2"));
}

TEST_F(Joining, cluster_that_is_not_complete_takes_nobody) {
  const Plan plan = plan_of("CL", {"N1"});
  ASSERT_TRUE(reserve(context_, plan));
  ASSERT_TRUE(form(context_, plan, all_up(plan)));
  EXPECT_EQ(add_member(context_, plan.cluster_id, "a1", "N2").error(), Error::InvalidState);
  EXPECT_EQ(add_member(context_, "no-cluster", "a1", "N2").error(), Error::RpcServerUnavailable);
}

TEST_F(Joining, undone_leaves_nothing) {
  const Plan plan = cluster();
  ASSERT_TRUE(add_member(context_, plan.cluster_id, "a1", "N4"));
  ASSERT_TRUE(undo_add(context_, plan.cluster_id, "a1"));
  EXPECT_EQ(members_of(plan), "1 N1 Up, 2 N2 Up, 3 N3 Up");
  EXPECT_EQ(interfaces_of(plan, "4"), 0u);
  EXPECT_TRUE(is_free("N4"));
  EXPECT_TRUE(attempts(context_)->empty());
  EXPECT_EQ(*add_member(context_, plan.cluster_id, "a2", "N4"), 4u) << "its number is free again";
}

TEST_F(Joining, undo_of_what_never_was_is_a_success) {
  const Plan plan = cluster();
  const auto before = everything();
  EXPECT_TRUE(undo_add(context_, plan.cluster_id, "a1"));
  EXPECT_EQ(everything(), before);
}

TEST_F(Joining, node_evicted_while_it_joins_does_not_come_up) {
  const Plan plan = cluster();
  ASSERT_TRUE(add_member(context_, plan.cluster_id, "a1", "N4"));
  ASSERT_TRUE(remove_member(context_, plan.cluster_id, 4));
  EXPECT_EQ(member_up(context_, plan.cluster_id, "a1", 4).error(), Error::JoinAborted);
}

TEST_F(Joining, late_undo_frees_no_node_that_somebody_else_has_by_now) {
  const Plan plan = cluster();
  ASSERT_TRUE(add_member(context_, plan.cluster_id, "a1", "N4"));
  ASSERT_TRUE(remove_member(context_, plan.cluster_id, 4));
  ASSERT_TRUE(release_host(context_, "N4"));
  ASSERT_TRUE(add_member(context_, plan.cluster_id, "a2", "N4"));
  ASSERT_TRUE(undo_add(context_, plan.cluster_id, "a1"));
  EXPECT_EQ(members_of(plan), "1 N1 Up, 2 N2 Up, 3 N3 Up, 5 N4 Joining");
  EXPECT_FALSE(is_free("N4"));
}

TEST_F(Joining, cluster_destroyed_meanwhile_leaves_nothing_after_the_undo) {
  const Plan plan = cluster();
  ASSERT_TRUE(add_member(context_, plan.cluster_id, "a1", "N4"));
  ASSERT_TRUE(condemn(context_, plan.cluster_id, "d1"));
  ASSERT_TRUE(forget_condemned(context_, plan.cluster_id, "d1"));
  EXPECT_EQ(member_up(context_, plan.cluster_id, "a1", 4).error(), Error::JoinAborted);
  ASSERT_TRUE(undo_add(context_, plan.cluster_id, "a1"));
  EXPECT_TRUE(everything().empty()) << everything().begin()->first;
}

TEST_F(Joining, first_node_of_an_empty_cluster_takes_its_groups) {
  const Plan plan = make(plan_of("EMPTY", {}));
  EXPECT_EQ(owner_of_core(plan), 0u);
  EXPECT_EQ(interfaces_of(plan, "1"), 0u);
  ASSERT_EQ(*add_member(context_, plan.cluster_id, "a1", "N1"), 1u);
  ASSERT_TRUE(member_up(context_, plan.cluster_id, "a1", 1));
  EXPECT_EQ(owner_of_core(plan), 1u);
  EXPECT_EQ(interfaces_of(plan, "1"), 1u);
}

using Leaving = MembersTest;

TEST_F(Leaving, evicted_node_is_gone_with_its_interfaces_and_its_groups_have_moved) {
  const Plan plan = cluster();
  ASSERT_EQ(owner_of_core(plan), 1u);
  ASSERT_TRUE(remove_member(context_, plan.cluster_id, 1));
  EXPECT_EQ(members_of(plan), "2 N2 Up, 3 N3 Up");
  EXPECT_EQ(interfaces_of(plan, "1"), 0u);
  EXPECT_EQ(owner_of_core(plan), 2u);
}

TEST_F(Leaving, groups_move_to_a_node_that_is_up_and_not_paused) {
  const Plan plan = make(plan_of("CL", {"N1", "N2", "N3", "N4"}),
                         {{0, NodeState::Up, 0}, {1, NodeState::Down, 0}, {2, NodeState::Up, 0}, {3, NodeState::Up, 0}});
  ASSERT_TRUE(pause_node(context_, plan.cluster_id, 3));
  ASSERT_TRUE(remove_member(context_, plan.cluster_id, 1));
  EXPECT_EQ(owner_of_core(plan), 4u);
}

TEST_F(Leaving, groups_move_to_a_paused_node_when_there_is_no_other) {
  const Plan plan = cluster({"N1", "N2"});
  ASSERT_TRUE(pause_node(context_, plan.cluster_id, 2));
  ASSERT_TRUE(remove_member(context_, plan.cluster_id, 1));
  EXPECT_EQ(owner_of_core(plan), 2u);
}

TEST_F(Leaving, number_stays_taken_while_the_eviction_is_under_way) {
  const Plan plan = cluster();
  ASSERT_TRUE(evict_member(context_, plan.cluster_id, 2, "e1"));
  EXPECT_EQ(*add_member(context_, plan.cluster_id, "a1", "N4"), 4u);
  ASSERT_TRUE(release_host(context_, "N2", "e1"));
  EXPECT_EQ(*add_member(context_, plan.cluster_id, "a2", "N5"), 2u);
}

TEST_F(Leaving, late_eviction_spares_the_next_node_of_that_number) {
  const Plan plan = cluster();
  ASSERT_TRUE(remove_member(context_, plan.cluster_id, 3));
  ASSERT_EQ(*add_member(context_, plan.cluster_id, "a1", "N4"), 3u);
  EXPECT_EQ(evict_member(context_, plan.cluster_id, 3, "e1", "N3").error(), Error::NodeNotFound);
  EXPECT_EQ(remove_member(context_, plan.cluster_id, 3, "N3").error(), Error::NodeNotFound);
  EXPECT_EQ(view_of(plan).find(3)->serial, 4u);
}

TEST_F(Leaving, released_version_finds_a_free_number_in_the_row_of_the_cluster) {
  const Plan plan = cluster();
  ASSERT_TRUE(remove_member(context_, plan.cluster_id, 2));
  ASSERT_EQ(*add_member(context_, plan.cluster_id, "a1", "N4"), 2u);
  EXPECT_EQ(read(keys::cluster(plan.cluster_id))->number(value::kNextNode), 5u) << "which is no node's serial either";
}

TEST_F(Leaving, groups_remember_nothing_of_a_node_whose_number_is_given_again) {
  const Plan plan = cluster();
  ASSERT_TRUE(remove_member(context_, plan.cluster_id, 3));
  const std::string key = keys::run_group(plan.cluster_id, plan.storage_group_id);
  Record row = *read(key);
  for (const char* number : {value::kOwner, value::kReturnTo, value::kDrainedFrom, value::kExempt, value::kActivatedOn}) row.set_number(number, 3);
  row.set_number(value::kLost, 1);
  row.set_list(value::kFailedOn, {"2", "3"});
  ASSERT_TRUE(inner().txn({.then = {store::Put{key, encode(row)}}}));
  ASSERT_EQ(*add_member(context_, plan.cluster_id, "a1", "N4"), 3u);
  row = *read(key);
  for (const char* number : {value::kOwner, value::kReturnTo, value::kDrainedFrom, value::kExempt, value::kActivatedOn})
    EXPECT_EQ(row.number(number), 0u) << number;
  EXPECT_EQ(row.list(value::kFailedOn), std::vector<std::string>{"2"});
}

TEST_F(Leaving, machines_compared_by_an_old_view_do_not_judge_the_next_node_of_a_number) {
  const Plan plan = cluster();
  ClusterView old = view_of(plan);
  old.nodes.erase(old.nodes.begin(), old.nodes.begin() + 2);
  const auto changes = [&] { return compare_with_machines(context_, old, [](const std::string&, store::Revision) { return true; })->size(); };
  EXPECT_EQ(changes(), 1u) << "N3 has no alive key";
  ASSERT_TRUE(remove_member(context_, plan.cluster_id, 3));
  ASSERT_EQ(*add_member(context_, plan.cluster_id, "a1", "N4"), 3u);
  ASSERT_TRUE(member_up(context_, plan.cluster_id, "a1", 3));
  EXPECT_EQ(changes(), 0u);
}

TEST_F(Leaving, groups_of_others_stay_where_they_are) {
  const Plan plan = cluster();
  ASSERT_TRUE(remove_member(context_, plan.cluster_id, 3));
  EXPECT_EQ(owner_of_core(plan), 1u);
}

TEST_F(Leaving, who_may_go_is_decided_by_the_votes_of_the_rest) {
  const Plan plan = make(plan_of("CL", {"N1", "N2", "N3"}), {{0, NodeState::Up, 0}, {1, NodeState::Down, 0}, {2, NodeState::Up, 0}});
  ASSERT_TRUE(evict_member(context_, plan.cluster_id, 1)) << "the one that is up votes alone";
  const auto before = everything();
  EXPECT_EQ(evict_member(context_, plan.cluster_id, 3).error(), Error::CantEvictActiveNode) << "nobody would be up";
  EXPECT_EQ(everything(), before);
  ASSERT_TRUE(evict_member(context_, plan.cluster_id, 2)) << "it is down";
  EXPECT_EQ(evict_member(context_, plan.cluster_id, 3).error(), Error::CantEvictActiveNode) << "the last one";
  EXPECT_EQ(members_of(plan), "3 N3 Up");
}

TEST_F(Leaving, node_that_is_no_member_is_not_found) {
  const Plan plan = cluster();
  EXPECT_EQ(remove_member(context_, plan.cluster_id, 9).error(), Error::NodeNotFound);
  EXPECT_EQ(remove_member(context_, plan.cluster_id, 0).error(), Error::NodeNotFound);
  EXPECT_EQ(remove_member(context_, "no-cluster", 1).error(), Error::RpcServerUnavailable);
}

TEST_F(Leaving, evicted_node_takes_along_what_others_have_put_below_its_key) {
  const Plan plan = make(plan_of("C", {"N1", "N2", "N3"}, {v4("10.0.0.10", "10.0.0.0")}));
  std::vector<std::string> rows;
  for (const std::string& path : {std::string("Nodes\\3\\Mine"), "NetworkInterfaces\\" + plan.interface_ids[2] + "\\Mine"}) {
    rows.push_back(keys::reg(plan.cluster_id, path));
    rows.push_back(keys::reg_value(plan.cluster_id, path, "v"));
    rows.push_back(keys::reg_security(plan.cluster_id, path));
  }
  for (const auto& row : rows) ASSERT_TRUE(inner().txn({.then = {store::Put{row, encode(Record{"Mine", {}})}}}));
  ASSERT_TRUE(remove_member(context_, plan.cluster_id, 3));
  for (const auto& row : rows) EXPECT_FALSE(read(row)) << row;
}

TEST_F(Leaving, evicted_node_stays_taken_until_it_is_released) {
  const Plan plan = cluster();
  ASSERT_TRUE(remove_member(context_, plan.cluster_id, 3));
  EXPECT_TRUE((*find_host(context_, "N3"))->evicted);
  EXPECT_EQ(add_member(context_, plan.cluster_id, "a1", "N3").error(), Error::NodeAlreadyMember);
  ASSERT_TRUE(release_host(context_, "n3"));
  EXPECT_TRUE(is_free("N3"));
}

TEST_F(Leaving, member_is_not_released) {
  cluster();
  ASSERT_TRUE(release_host(context_, "N1"));
  EXPECT_FALSE(is_free("N1"));
  EXPECT_TRUE(release_host(context_, "N9")) << "and who is free already is a success";
}

TEST_F(Leaving, condemned_cluster_is_found_by_nobody) {
  const Plan plan = cluster();
  ASSERT_TRUE(condemn(context_, plan.cluster_id, "d1"));
  for (const char* name : {"CL", "N1", "10.0.0.9"})
    EXPECT_EQ(find_cluster(context_, name).error(), Error::RpcServerUnavailable) << name;
  EXPECT_FALSE(view_of(plan).exists);
  EXPECT_EQ(condemn(context_, plan.cluster_id, "d2").error(), Error::RpcServerUnavailable) << "nor condemned twice";
  EXPECT_FALSE(is_free("N1")) << "its nodes wait for their clean-up";
}

TEST_F(Leaving, forgotten_cluster_leaves_nothing_of_it_and_all_of_others) {
  make(plan_of("OTHER", {"N8", "N9"}));
  const auto before = everything();
  const Plan plan = cluster();
  ASSERT_TRUE(condemn(context_, plan.cluster_id, "d1"));
  ASSERT_TRUE(forget_condemned(context_, plan.cluster_id, "d1"));
  EXPECT_EQ(everything(), before);
}

TEST_F(Leaving, only_the_condemnation_waits_for_the_disk) {
  const Plan plan = cluster();
  store_.durable_commits = 0;
  ASSERT_TRUE(condemn(context_, plan.cluster_id, "d1"));
  EXPECT_EQ(store_.durable_commits, 1u);
  ASSERT_TRUE(forget_condemned(context_, plan.cluster_id, "d1"));
  EXPECT_EQ(store_.durable_commits, 1u);
}

TEST_F(Leaving, node_evicted_and_not_cleaned_is_forgotten_with_its_cluster) {
  const Plan plan = cluster();
  ASSERT_TRUE(remove_member(context_, plan.cluster_id, 3));
  ASSERT_TRUE(condemn(context_, plan.cluster_id, "d1"));
  ASSERT_TRUE(forget_condemned(context_, plan.cluster_id, "d1"));
  EXPECT_TRUE(is_free("N3"));
}

class Staying : public MembersTest {
 protected:
  Status settle_at(Millis now_ms, const Plan& plan) {
    clock_.now_ms = now_ms;
    return settle(context_, plan.cluster_id, 100, joins);
  }
};

TEST_F(Staying, pause_and_resume) {
  const Plan plan = cluster({"N1", "N2"});
  ASSERT_TRUE(pause_node(context_, plan.cluster_id, 2));
  EXPECT_EQ(members_of(plan), "1 N1 Up, 2 N2 Paused");
  ASSERT_TRUE(resume_node(context_, plan.cluster_id, 2));
  EXPECT_EQ(members_of(plan), "1 N1 Up, 2 N2 Up");
}

TEST_F(Staying, pausing_twice_changes_nothing) {
  const Plan plan = cluster();
  ASSERT_TRUE(pause_node(context_, plan.cluster_id, 2));
  const auto before = inner().change_count();
  EXPECT_TRUE(pause_node(context_, plan.cluster_id, 2));
  EXPECT_EQ(inner().change_count(), before);
}

TEST_F(Staying, what_cannot_be_paused_or_resumed) {
  const Plan plan = make(plan_of("CL", {"N1", "N2"}), {{0, NodeState::Up, 0}, {1, NodeState::Down, 0}});
  EXPECT_EQ(pause_node(context_, plan.cluster_id, 2).error(), Error::NodeDown);
  EXPECT_EQ(resume_node(context_, plan.cluster_id, 1).error(), Error::NodeNotPaused);
  EXPECT_EQ(pause_node(context_, plan.cluster_id, 9).error(), Error::NodeNotFound);
  EXPECT_EQ(pause_node(context_, "no-cluster", 1).error(), Error::RpcServerUnavailable);
}

TEST_F(Staying, late_node_is_up_when_its_time_has_come_and_not_before) {
  clock_.now_ms = 0;
  const Plan plan = make(plan_of("CL", {"N1", "N2"}), {{0, NodeState::Up, 0}, {1, NodeState::Joining, 500}});
  ASSERT_TRUE(settle_at(499, plan));
  EXPECT_EQ(members_of(plan), "1 N1 Up, 2 N2 Joining");
  ASSERT_TRUE(settle_at(500, plan));
  EXPECT_EQ(members_of(plan), "1 N1 Up, 2 N2 Up");
  EXPECT_EQ(view_of(plan).next_due_ms, 0);
}

TEST_F(Staying, late_node_is_up_when_the_clock_has_been_set_back) {
  clock_.now_ms = 90'000;
  const Plan plan = make(plan_of("CL", {"N1", "N2"}), {{0, NodeState::Up, 0}, {1, NodeState::Joining, 90'500}});
  EXPECT_EQ(view_of(plan).next_due_ms, 90'500);
  clock_.now_ms = 3'000;
  EXPECT_EQ(view_of(plan).next_due_ms, 3'000);
  ASSERT_TRUE(settle_at(3'000, plan));
  EXPECT_EQ(members_of(plan), "1 N1 Up, 2 N2 Up");
}

TEST_F(Staying, node_that_cannot_join_is_down_and_tries_again_later) {
  const Plan plan = make(plan_of("CL", {"N1", "N2"}), {{0, NodeState::Up, 0}, {1, NodeState::Joining, 500}});
  clock_.now_ms = 600;
  ASSERT_TRUE(settle(context_, plan.cluster_id, 100, [](const std::string& node) {
    return node == "N2" ? Error::NodeUnreachable : Error::None;
  }));
  EXPECT_EQ(members_of(plan), "1 N1 Up, 2 N2 Down");
  EXPECT_EQ(view_of(plan).next_due_ms, 700);
}

TEST_F(Staying, settling_when_nothing_is_due_writes_nothing) {
  const Plan plan = make(plan_of("CL", {"N1", "N2"}), {{0, NodeState::Up, 0}, {1, NodeState::Down, 0}});
  const auto before = inner().change_count();
  EXPECT_TRUE(settle_at(1'000'000, plan));
  EXPECT_EQ(inner().change_count(), before);
  EXPECT_EQ(members_of(plan), "1 N1 Up, 2 N2 Down") << "a member without a due time waits for others";
}

TEST_F(Staying, two_that_settle_at_once_do_it_once) {
  const Plan plan = make(plan_of("CL", {"N1", "N2"}), {{0, NodeState::Up, 0}, {1, NodeState::Joining, 500}});
  store_.before_commit = [&] {
    store_.before_commit = nullptr;
    ASSERT_TRUE(settle({inner(), random_, clock_}, plan.cluster_id, 100, joins));
  };
  clock_.now_ms = 500;
  const auto commits = store_.commits;
  ASSERT_TRUE(settle_at(500, plan));
  EXPECT_EQ(store_.commits, commits + 1) << "the other was first: there is nothing left to write";
  EXPECT_EQ(members_of(plan), "1 N1 Up, 2 N2 Up");
}

}  // namespace
}  // namespace clus::model
