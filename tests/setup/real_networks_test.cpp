#include "model/state/nodes/real_networks.hpp"

#include "model/groups/drain.hpp"
#include "model/groups/owners.hpp"
#include "model/hosting/network_changes.hpp"
#include "model/hosting/settle.hpp"
#include "model/state/faults/stored_faults.hpp"
#include "model/state/nodes/link_returns.hpp"
#include "model/state/nodes/membership_rows.hpp"
#include "model/state/nodes/network_states.hpp"
#include "real_fixture.hpp"

namespace clus::setup::test {
namespace {

class RealNetworks : public RealTest {
 protected:
  void follow() { ASSERT_TRUE(model::follow_interfaces(context_, id_)); }
  bool has_network(const std::string& name) {
    return model::find_object(context_, id_, model::ObjectKind::Network, name)->has_value();
  }
  bool leads_here(const std::string& address) { return static_cast<bool>(model::find_cluster(context_, address)); }
  NetworkState state_of_interface(const std::string& name) {
    return *model::interface_status(context_, id_, object(model::ObjectKind::Interface, name).name);
  }
  NetworkState state_of_network(const std::string& name) {
    return *model::network_status(context_, id_, object(model::ObjectKind::Network, name).name);
  }
};

TEST_F(RealNetworks, a_node_has_interfaces_only_where_its_machine_is) {
  publish("A", {on("eth0", "fd00::1", 64), on("eth0", "10.0.0.1"), on("eth0", "10.0.0.9"), on("eth1", "10.1.0.1", 16)});
  ASSERT_EQ(create_with({}), Error::None);
  EXPECT_EQ(interfaces(),
            (Texts{"A - eth0 (2): fd00::1 on Cluster Network 3", "A - eth0: 10.0.0.1 10.0.0.9 on Cluster Network 1",
                   "A - eth1: 10.1.0.1 on Cluster Network 2", "B - eth0: 10.0.0.2 on Cluster Network 1",
                   "C - enp1s0: 10.0.0.3 on Cluster Network 1"}));
  EXPECT_EQ(object(model::ObjectKind::Network, "Cluster Network 2").text("AddressMask"), "255.255.0.0");
  EXPECT_TRUE(leads_here("10.0.0.9") && leads_here("fd00::1"));
  EXPECT_FALSE(leads_here("10.0.0.254"));
}

TEST_F(RealNetworks, a_new_node_brings_its_subnets_and_takes_them_along) {
  ASSERT_EQ(create_with({}, {}, {"A", "B"}), Error::None);
  publish("C", {on("eth3", "10.2.0.3")});
  ASSERT_TRUE(add("C"));
  EXPECT_EQ(interfaces().back(), "C - eth3: 10.2.0.3 on Cluster Network 2");
  EXPECT_TRUE(leads_here("10.2.0.3"));
  ASSERT_TRUE(model::evict_member(context_, id_, 3));
  follow();
  EXPECT_FALSE(has_network("Cluster Network 2"));
  EXPECT_EQ(interfaces().size(), 2U);
}

TEST_F(RealNetworks, nothing_is_written_while_nothing_differs) {
  ASSERT_EQ(create_with({{"10.0.0.100", 24}}), Error::None);
  erase(model::keys::interfaces("B"));
  const unsigned commits = store_.commits;
  follow();
  EXPECT_EQ(store_.commits, commits);
}

TEST_F(RealNetworks, a_simulated_cluster_of_machines_keeps_its_own) {
  config_.clusnode.simulates_resources = true;
  ASSERT_EQ(create_with({}), Error::None);
  const Texts before = interfaces();
  follow();
  EXPECT_EQ(interfaces(), before);
}

TEST_F(RealNetworks, an_interface_with_a_new_address_is_the_same_object) {
  ASSERT_EQ(create_with({}), Error::None);
  const std::string id = object(model::ObjectKind::Interface, "B - eth0").name;
  publish("B", {on("eth0", "10.0.0.22")});
  follow();
  EXPECT_EQ(object(model::ObjectKind::Interface, id).text("Address"), "10.0.0.22");
  EXPECT_TRUE(leads_here("10.0.0.22"));
  EXPECT_FALSE(leads_here("10.0.0.2"));
}

TEST_F(RealNetworks, an_adapter_that_changes_its_subnet_keeps_its_name) {
  ASSERT_EQ(create_with({}, {}, {"A"}), Error::None);
  publish("A", {on("eth0", "10.5.0.1")});
  follow();
  EXPECT_EQ(interfaces(), Texts{"A - eth0: 10.5.0.1 on Cluster Network 2"});
  EXPECT_FALSE(has_network("Cluster Network 1"));
}

TEST_F(RealNetworks, a_network_that_a_resource_names_waits_for_its_interfaces) {
  ASSERT_EQ(create_with({{"10.0.0.100", 24}}, {}, {"A"}), Error::None);
  const std::string id = object(model::ObjectKind::Network, "Cluster Network 1").name;
  publish("A", {});
  follow();
  EXPECT_EQ(state_of_network(id), NetworkState::Unavailable);
  publish("A", {on("eth1", "10.0.0.1")});
  follow();
  EXPECT_EQ(state_of_network(id), NetworkState::Up);
}

TEST_F(RealNetworks, an_interface_without_carrier_has_failed_and_its_node_stays_up) {
  ASSERT_EQ(create_with({}, {}, {"A", "B"}), Error::None);
  publish("A", {on("eth0", "10.0.0.1", 24, false)});
  follow();
  EXPECT_EQ(state_of_interface("A - eth0"), model::kInterfaceFailed);
  EXPECT_EQ(state_of_network("Cluster Network 1"), NetworkState::Up);
  publish("B", {on("eth0", "10.0.0.2", 24, false)});
  follow();
  EXPECT_EQ(state_of_network("Cluster Network 1"), NetworkState::Down);
  EXPECT_EQ(members(id_), "1 A Up, 2 B Up");
  publish("A", {on("eth0", "10.0.0.1")});
  follow();
  EXPECT_EQ(state_of_interface("A - eth0"), NetworkState::Up);
}

TEST_F(RealNetworks, probes_give_interfaces_and_networks_their_states) {
  using model::ProbeResult;
  ASSERT_EQ(create_with({}), Error::None);
  const auto tell = [&](const char* machine, const char* adapter, const char* own, const char* first,
                        ProbeResult of_first, const char* second, ProbeResult of_second) {
    model::MachineAddress address = on(adapter, own);
    address.probes = model::ProbeResults{{parse_ip(first).value(), of_first}, {parse_ip(second).value(), of_second}};
    publish(machine, {address});
    follow();
  };
  tell("B", "eth0", "10.0.0.2", "10.0.0.1", ProbeResult::Missing, "10.0.0.3", ProbeResult::Answers);
  EXPECT_EQ(state_of_interface("A - eth0"), NetworkState::Up) << "A has not said so itself";
  tell("A", "eth0", "10.0.0.1", "10.0.0.2", ProbeResult::Missing, "10.0.0.3", ProbeResult::Answers);
  EXPECT_EQ(state_of_interface("A - eth0"), model::kInterfaceUnreachable);
  EXPECT_EQ(state_of_network("Cluster Network 1"), NetworkState::Partitioned);
  tell("A", "eth0", "10.0.0.1", "10.0.0.2", ProbeResult::Silent, "10.0.0.3", ProbeResult::Silent);
  EXPECT_EQ(state_of_interface("A - eth0"), model::kInterfaceFailed);
  EXPECT_EQ(state_of_network("Cluster Network 1"), NetworkState::Up);
  tell("B", "eth0", "10.0.0.2", "10.0.0.1", ProbeResult::Silent, "10.0.0.3", ProbeResult::Silent);
  EXPECT_EQ(state_of_interface("A - eth0"), model::kInterfaceFailed) << "a gap in the evidence mends nothing";
  tell("A", "eth0", "10.0.0.1", "10.0.0.2", ProbeResult::Answers, "10.0.0.3", ProbeResult::Silent);
  EXPECT_EQ(state_of_interface("A - eth0"), NetworkState::Up);
  tell("B", "eth0", "10.0.0.2", "10.0.0.1", ProbeResult::Missing, "10.0.0.3", ProbeResult::Answers);
  tell("A", "eth0", "10.0.0.1", "10.0.0.2", ProbeResult::Silent, "10.0.0.3", ProbeResult::Silent);
  EXPECT_EQ(state_of_interface("A - eth0"), model::kInterfaceFailed);
  erase(model::keys::alive("B"));
  follow();
  EXPECT_EQ(state_of_interface("A - eth0"), NetworkState::Up) << "the word of a lost machine does not count";
}

class RealLinks : public RealNetworks {
 protected:
  void SetUp() override {
    RealNetworks::SetUp();
    ASSERT_EQ(create_with({{"10.0.0.100", 24}}, {}, {"A", "B"}), Error::None);
    group_ = object(model::ObjectKind::Group, "Cluster Group").name;
    ASSERT_EQ(owner(), 1U);
  }
  void pass(Millis ms) {
    clock_.advance_to(clock_.now() + ms);
    for (int round = 0; round < 8; ++round) {
      ASSERT_TRUE(model::settle_groups(context_, id_));
      let_runners_answer();
    }
  }
  void set_first_link(bool has_carrier) {
    publish("A", {on("eth0", "10.0.0.1", 24, has_carrier)});
    ASSERT_TRUE(model::follow_real_networks(context_, id_));
    pass(0);
  }
  std::uint32_t owner() { return read(model::keys::run_group(id_, group_))->number(model::value::kOwner); }

  std::string group_;
};

TEST_F(RealLinks, an_address_that_waits_for_a_link_goes_to_a_node_that_is_resumed) {
  ASSERT_TRUE(model::pause_node(context_, id_, 2));
  set_first_link(false);
  pass(10'000);
  EXPECT_EQ(owner(), 1U);
  ASSERT_TRUE(model::resume_node(context_, id_, 2, failover::DrainedGroups::Stay));
  pass(0);
  EXPECT_EQ(owner(), 2U);
}

TEST_F(RealLinks, failback_waits_until_a_link_has_lasted) {
  ASSERT_TRUE(model::set_preferred_owners(context_, id_, group_, {1}));
  model::Record key = read(model::keys::reg_group(id_, group_)).value();
  key.set_number("AutoFailbackType", 1);
  put(model::keys::reg_group(id_, group_), model::encode(key));
  for (int flap = 0; flap < 3; ++flap) {
    set_first_link(false);
    set_first_link(true);
    pass(model::kLinkTrial_ms - 1);
    EXPECT_EQ(owner(), 2U);
  }
  pass(1);
  EXPECT_EQ(owner(), 1U);
}

TEST_F(RealNetworks, a_fault_of_an_interface_isolates_no_real_node) {
  ASSERT_EQ(create_with({}), Error::None);
  const faults::Fault fault{
      .number = 1, .kind = faults::Kind::Interface, .id = object(model::ObjectKind::Interface, "B - eth0").name};
  ASSERT_TRUE(model::run(context_, {model::keys::seq(id_)}, [&](model::Transaction& tx) -> Status {
    model::StoredFaults(tx, id_).replace({fault});
    EXPECT_TRUE(membership::derive(model::MembershipRows(tx, id_).facts()).gone.empty());
    return {};
  }));
}

}  // namespace
}  // namespace clus::setup::test
