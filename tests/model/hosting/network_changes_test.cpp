// What follows when interfaces and networks go down, and work again.
#include <random>

#include "../networked.hpp"
#include "base/cause.hpp"
#include "model/cluster/machine_nodes.hpp"
#include "model/cluster/witness.hpp"
#include "model/faults/faults.hpp"
#include "model/state/nodes/machines.hpp"
#include "model/state/objects/status.hpp"

namespace clus::model::test {
namespace {

class NetworkDown : public Networked {
 protected:
  static constexpr char kAllUp[] = "1 N1 Up, 2 N2 Up, 3 N3 Up", kWithoutN1[] = "1 N1 Down, 2 N2 Up, 3 N3 Up";
  static constexpr Error kNotAvailable = from_win32(5035);
  static constexpr Millis kRetry_ms = 3'600'000;

  void three_nodes(int networks) { set_up(plan_with({"N1", "N2", "N3"}, networks)); }

  std::uint32_t add(const faults::Fault& fault) {
    const auto number = add_fault(context_, {id_, "C1"}, fault);
    EXPECT_EQ(number.error(), Error::None);
    return number ? *number : 0;
  }
  std::uint32_t fail(const std::string& name) { return add({.kind = faults::Kind::Interface, .name = name}); }
  std::uint32_t cut(int network, std::vector<std::string> on = {}) {
    return add(
        {.kind = faults::Kind::Network, .name = "Cluster Network " + std::to_string(network), .nodes = std::move(on)});
  }
  void clear(const std::vector<std::uint32_t>& numbers = {}) {
    EXPECT_EQ(clear_faults(context_, {id_, "C1"}, numbers).error(), Error::None);
  }

  std::string nodes() { return members_of(plan_) + (view_of(plan_).quorum ? "" : ", no quorum"); }
  std::string owner() { return group_status(context_, id_, web_)->owner; }
  std::string run_address() {
    std::string ip = add_address(web_, "IP", "10.0.1.20");
    EXPECT_EQ(online_group(context_, id_, web_, {}).error(), Error::None);
    return ip;
  }
  void add_witness_on(std::uint32_t node) {
    const std::string share = *create_resource(context_, id_, web_, "Share", "File Share Witness", false);
    EXPECT_TRUE(online_group(context_, id_, web_, {}));
    EXPECT_TRUE(choose_quorum(context_, id_, share, std::nullopt, quorum_type::kHybrid));
    if (node != read(keys::run_group(id_, plan_.core_group_id))->number("Owner")) {
      EXPECT_TRUE(move_group(context_, id_, plan_.core_group_id, {}));
    }
  }
  static std::string cause_of(Status done) {
    EXPECT_EQ(done.error(), Error::NodeUnreachable);
    return std::string(cause::kept_for(Error::NodeUnreachable));
  }
};

// ---- addresses ----

TEST_F(NetworkDown, an_address_fails_at_once_and_its_group_fails_over_by_the_policy) {
  three_nodes(2);
  const std::string ip = run_address();
  fail("N1 - Ethernet");
  EXPECT_EQ(resource(ip).state, ResourceState::Failed);
  EXPECT_EQ(resource(ip).last_failure.in, failover::Failure::In::Service);
  EXPECT_EQ(resource(ip).status, kNotAvailable);
  EXPECT_TRUE(resource(ip).last_failure.why.starts_with("Interface \"N1 - Ethernet\" has failed. Fault 1 injected"));
  EXPECT_EQ(owner(), "N1");
  pass(500);
  EXPECT_EQ(resource(ip).last_failure.in, failover::Failure::In::Start);
  EXPECT_EQ(resource(ip).state, ResourceState::Online);
  EXPECT_NE(owner(), "N1");
  EXPECT_EQ(nodes(), kAllUp);
}

TEST_F(NetworkDown, addresses_on_other_nodes_and_networks_go_on) {
  three_nodes(2);
  const std::string ip = run_address();
  fail("N2 - Ethernet");
  cut(2, {"N1"});
  pass(10'000);
  EXPECT_EQ(resource(ip).last_failure.status, Error::None);
  EXPECT_EQ(resource(ip).state, ResourceState::Online);
}

TEST_F(NetworkDown, an_address_that_is_starting_fails_when_its_start_ends) {
  three_nodes(2);
  const std::string ip = add_address(web_, "IP", "10.0.1.20");
  ASSERT_EQ(online_group(slow(), id_, web_, {}).error(), Error::IoPending);
  fail("N1 - Ethernet");
  pass(100);
  EXPECT_EQ(resource(ip).status, kNotAvailable);
}

TEST_F(NetworkDown, a_name_goes_on_with_its_other_address_and_the_failed_one_is_retried) {
  three_nodes(2);
  const std::string ip = plan_.address_ids[0];
  cut(1);
  EXPECT_EQ(resource(plan_.name_resource_id).state, ResourceState::Online);
  pass(60'000);
  EXPECT_EQ(resource(ip).state, ResourceState::Failed);
  EXPECT_NE(resource(ip).last_failure.why.find("does not reach network \"Cluster Network 1\". Fault 1"),
            std::string::npos);
  EXPECT_EQ(resource(plan_.name_resource_id).state, ResourceState::Online);
  EXPECT_EQ(group_status(context_, id_, plan_.core_group_id)->state, GroupState::Failed);
  clear();
  EXPECT_EQ(resource(ip).state, ResourceState::Failed);
  pass(kRetry_ms);
  EXPECT_EQ(resource(ip).state, ResourceState::Online);
}

// ---- nodes ----

TEST_F(NetworkDown, a_node_is_down_while_it_has_no_network) {
  three_nodes(2);
  const std::string ip = run_address();
  const std::uint32_t second = fail("N1 - Ethernet 2");
  EXPECT_EQ(nodes(), kAllUp);
  fail("N1 - Ethernet");
  EXPECT_EQ(nodes(), kWithoutN1);
  EXPECT_EQ(view_of(plan_).nodes[0].vote, 0U);
  EXPECT_NE(owner(), "N1");
  EXPECT_EQ(resource(ip).state, ResourceState::Online);
  clear({second});
  EXPECT_EQ(nodes(), kAllUp);
}

TEST_F(NetworkDown, a_node_that_is_also_taken_down_stays_down_in_either_order) {
  three_nodes(1);
  for (const bool is_fault_first : {true, false}) {
    if (is_fault_first) fail("N1 - Ethernet");
    EXPECT_TRUE(take_nodes_down(context_, id_, {1}));
    if (!is_fault_first) fail("N1 - Ethernet");
    EXPECT_EQ(take_nodes_down(context_, id_, {1}).error(), Error::NodeAlreadyDown);
    clear();
    EXPECT_EQ(nodes(), kWithoutN1);
    EXPECT_TRUE(bring_nodes_up(context_, id_, {1}));
  }
}

TEST_F(NetworkDown, whoever_brings_an_isolated_node_up_learns_why_it_cannot_be) {
  three_nodes(1);
  fail("N1 - Ethernet");
  const std::string why =
      "Node N1 has no working network to other nodes. Interface \"N1 - Ethernet\" has failed. Fault 1";
  EXPECT_TRUE(cause_of(bring_nodes_up(context_, id_, {1})).starts_with(why));
  cause::forget();
  EXPECT_TRUE(cause_of(restore_quorum(context_, id_)).starts_with(why));
  clear();
  EXPECT_EQ(nodes(), kAllUp);
}

TEST_F(NetworkDown, a_node_that_is_due_to_join_waits_for_its_network) {
  const Plan plan = plan_with({"N1", "N2", "N3"}, 1);
  plan_ = make(plan, {{0, NodeState::Down, clock_.now_ms + 100}, {1, NodeState::Up, 0}, {2, NodeState::Up, 0}});
  id_ = plan_.cluster_id;
  fail("N1 - Ethernet");
  clock_.now_ms += 100;
  ASSERT_TRUE(settle(context_, id_, 1'000, [](const std::string&) { return Error::None; }));
  EXPECT_EQ(nodes(), kWithoutN1);
  clear();
  EXPECT_EQ(nodes(), kAllUp);
}

TEST_F(NetworkDown, only_networks_with_a_role_for_nodes_connect_them) {
  three_nodes(2);
  set_role(1, 2);
  fail("N1 - Ethernet");
  EXPECT_EQ(nodes(), kWithoutN1);
  set_role(1, 3);
  EXPECT_EQ(nodes(), kAllUp);
  set_role(1, 2);
  EXPECT_EQ(nodes(), kWithoutN1);
}

TEST_F(NetworkDown, the_faults_of_its_interfaces_go_with_an_evicted_node) {
  three_nodes(2);
  fail("N3 - Ethernet");
  fail("N3 - Ethernet 2");
  const std::uint32_t other = fail("N2 - Ethernet");
  ASSERT_TRUE(evict_member(context_, id_, 3));
  const auto left = *list_faults(context_, {id_, "C1"});
  ASSERT_EQ(left.size(), 1U);
  EXPECT_EQ(left.front().number, other);
}

TEST_F(NetworkDown, a_new_node_joins_only_if_a_network_works) {
  set_up(plan_with({"N1"}, 2));
  cut(1);
  const std::uint32_t last = cut(2);
  const std::uint32_t number = *add_member(context_, id_, "attempt", "N2");
  EXPECT_TRUE(cause_of(member_up(context_, id_, "attempt", number)).starts_with("Node N2 has no working network"));
  clear({last});
  EXPECT_TRUE(member_up(context_, id_, "attempt", number));
}

// ---- quorum ----

TEST_F(NetworkDown, three_nodes_that_are_each_alone_have_no_quorum_until_the_fault_is_cleared) {
  three_nodes(1);
  const std::string ip = run_address();
  cut(1);
  EXPECT_EQ(nodes(), "1 N1 Down, 2 N2 Down, 3 N3 Down, no quorum");
  EXPECT_EQ(resource(ip).state, ResourceState::Offline);
  clear();
  EXPECT_EQ(nodes(), kAllUp);
  EXPECT_EQ(resource(ip).state, ResourceState::Online);
}

TEST_F(NetworkDown, a_cluster_of_one_node_goes_on_and_can_be_started_again) {
  set_up(plan_with({"N1"}, 1));
  cut(1);
  EXPECT_EQ(nodes(), "1 N1 Up");
  EXPECT_EQ(resource(plan_.address_ids[0]).status, kNotAvailable);
  ASSERT_TRUE(take_nodes_down(context_, id_, {1}));
  EXPECT_TRUE(bring_nodes_up(context_, id_, {1}));
}

TEST_F(NetworkDown, of_two_nodes_that_are_each_alone_the_one_with_the_witness_goes_on) {
  set_up(plan_with({"N1", "N2"}, 1));
  add_witness_on(2);
  cut(1);
  EXPECT_EQ(nodes(), "1 N1 Down, 2 N2 Up");
  clear();
  EXPECT_EQ(nodes(), "1 N1 Up, 2 N2 Up");
}

TEST_F(NetworkDown, the_node_with_a_network_gets_the_witness) {
  set_up(plan_with({"N1", "N2"}, 1));
  add_witness_on(1);
  fail("N1 - Ethernet");
  EXPECT_EQ(nodes(), "1 N1 Down, 2 N2 Up");
}

TEST_F(NetworkDown, an_isolated_node_with_the_only_vote_is_the_cluster_and_nobody_reaches_it) {
  set_up(plan_with({"N1", "N2"}, 1));
  fail("N1 - Ethernet");
  EXPECT_EQ(nodes(), "1 N1 Up, 2 N2 Down");
  EXPECT_TRUE(cause_of(bring_nodes_up(context_, id_, {2})).starts_with("Node N1 has no working network"));
  clear();
  EXPECT_EQ(nodes(), "1 N1 Up, 2 N2 Up");
}

class NetworkDownAtRandom : public NetworkDown, public testing::WithParamInterface<unsigned> {};

TEST_P(NetworkDownAtRandom, clearing_all_faults_brings_the_cluster_back) {
  std::mt19937 random(GetParam());
  std::vector<std::string> names;
  for (unsigned i = 1; i <= 2 + GetParam() % 4; ++i) names.push_back("N" + std::to_string(i));
  set_up(plan_with(names, 2));
  Record without_quarantine;
  without_quarantine.set_number("QuarantineThreshold", 0);
  set({ObjectKind::Cluster, {}}, true, without_quarantine);
  if (GetParam() % 3 == 0) add_witness_on(1);
  const std::string whole = nodes();
  for (int step = 0; step < 30; ++step) {
    const std::string& node = names[random() % names.size()];
    const int network = 1 + static_cast<int>(random() % 2);
    const auto there = *list_faults(context_, {id_, "C1"});
    const auto what = random() % 6;
    if (what == 0) cut(network);
    if (what == 1) cut(network, {node});
    if (what == 2 || what == 3) fail(node + (network == 1 ? " - Ethernet" : " - Ethernet 2"));
    if (what >= 4 && !there.empty()) clear({there[random() % there.size()].number});
    pass(static_cast<Millis>(random() % 1'000));
  }
  clear();
  EXPECT_EQ(nodes(), whole);
  pass(kRetry_ms);
  for (const std::string& ip : plan_.address_ids) EXPECT_EQ(resource(ip).state, ResourceState::Online);
}
INSTANTIATE_TEST_SUITE_P(seeds, NetworkDownAtRandom, testing::Range(0U, 24U));

// ---- machines ----

class NetworkDownOnMachines : public NetworkDown {
 protected:
  NetworkDownOnMachines() {
    for (const char* machine : {"N1", "N2", "N3"}) arrive(machine, "first");
    Plan plan = plan_with({"N1", "N2", "N3"}, 1);
    plan.of_machines = true;
    set_up(plan);
    fail("N1 - Ethernet");
  }
  void arrive(const std::string& machine, const std::string& boot) {
    const std::string alive = encode_alive(machine, {.boot = boot});
    EXPECT_TRUE(
        inner().txn({.then = {store::Put{keys::alive(machine), alive}, store::Put{keys::arrived(machine), alive}}}));
  }
  // Does a round of the keeper, and returns how many nodes it has changed.
  std::size_t keep() {
    return follow_machines(context_, view_of(plan_), [](auto&&...) { return true; })->size();
  }
};

TEST_F(NetworkDownOnMachines, the_keeper_leaves_an_isolated_node_down_also_after_a_new_boot) {
  EXPECT_EQ(keep(), 0U);
  arrive("N1", "second");
  EXPECT_EQ(keep(), 0U);
  const unsigned commits = store_.commits;
  keep();
  EXPECT_EQ(store_.commits, commits);
  EXPECT_TRUE(cause_of(force_quorum(context_, id_)).starts_with("Node N1 has no working network"));
  EXPECT_EQ(nodes(), kWithoutN1);
  clear();
  EXPECT_EQ(nodes(), kAllUp);
}

TEST_F(NetworkDownOnMachines, a_node_whose_machine_is_lost_meanwhile_joins_with_its_machine) {
  ASSERT_TRUE(inner().txn({.then = {store::Delete{keys::alive("N1")}}}));
  clear();
  EXPECT_EQ(nodes(), kWithoutN1);
  arrive("N1", "first");
  EXPECT_EQ(keep(), 1U);
  EXPECT_EQ(nodes(), kAllUp);
}

}  // namespace
}  // namespace clus::model::test
