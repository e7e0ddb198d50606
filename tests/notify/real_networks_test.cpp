#include "model/state/nodes/real_networks.hpp"

#include "fixture.hpp"
#include "model/state/nodes/machine_interfaces.hpp"
#include "model/state/nodes/shifts.hpp"

namespace clus::notify::test {
namespace {

// The interfaces of the fixture, as if its machines had them.
class EventsOfRealNetworks : public NotifyTest {
 protected:
  EventsOfRealNetworks() {
    commit([&](Transaction& tx) {
      edit(tx, keys::cluster(id()), [](Record& cluster) { cluster.set_number(model::kRealValue, 1); });
    });
  }

  // Returns what is told of networks and interfaces.
  Texts after_publishing(const std::vector<model::MachineAddress>& addresses) {
    const std::string row = model::encode_interfaces("N1", addresses);
    EXPECT_TRUE(inner().txn({.then = {store::Put{keys::interfaces("N1"), row}}}));
    auto follower = *Follower::begin(source(), {.groups = true});
    EXPECT_TRUE(model::follow_interfaces(context_, id()));
    Texts all;
    for (auto step = follower->next(0); step; step = follower->next(0))
      for (const std::string& text : texts(step->events))
        if (!text.starts_with("REGISTRY")) all.push_back(text);
    return all;
  }

  model::MachineAddress first_{"Ethernet", parse_ip("10.0.0.254").value(), 24};
};

TEST_F(EventsOfRealNetworks, a_subnet_that_comes_and_goes_is_told) {
  EXPECT_EQ(
      after_publishing({first_, {"eth1", parse_ip("10.1.0.1").value(), 24}}),
      (Texts{"NETWORK_ADDED | cluster NETWORK_ADDED: Cluster Network 2",
             "INTERFACE_ADDED | node INTERFACE_ADDED: N1 - eth1", "INTERFACE_STATE | interface STATE: N1 - eth1 in N1",
             "NETWORK_STATE | network STATE: Cluster Network 2"}));
  EXPECT_EQ(after_publishing({first_}), (Texts{"INTERFACE_DELETED | interface DELETED: N1 - eth1 in N1",
                                               "NETWORK_DELETED | network DELETED: Cluster Network 2"}));
}

TEST_F(EventsOfRealNetworks, a_new_address_is_a_property) {
  first_.address = parse_ip("10.0.0.1").value();
  EXPECT_EQ(after_publishing({first_}), Texts{"INTERFACE_PROPERTY | interface COMMON: N1 - Ethernet in N1"});
}

TEST_F(EventsOfRealNetworks, a_lost_carrier_is_a_state_and_no_property) {
  first_.has_carrier = false;
  EXPECT_EQ(after_publishing({first_}), Texts{"INTERFACE_STATE | interface STATE: N1 - Ethernet in N1"});
}

TEST_F(EventsOfRealNetworks, a_partition_is_a_state_of_the_interface_and_of_its_network) {
  using model::ProbeResult;
  const IpAddress lost = parse_ip("10.0.0.8").value(), reached = parse_ip("10.0.0.9").value();
  const auto put_machine = [&](const std::string& name, const model::MachineAddress& address) {
    const store::Put alive{keys::alive(name), model::encode(Record{name, {}})};
    const store::Put row{keys::interfaces(name), model::encode_interfaces(name, {address})};
    EXPECT_TRUE(inner().txn({.then = {alive, row}}));
  };
  put_machine("N1", first_);
  put_machine("X", {"eth0", lost, 24, true, model::ProbeResults{{first_.address, ProbeResult::Missing}}});
  put_machine("Y", {"eth0", reached, 24, true, model::ProbeResults{}});
  first_.probes = model::ProbeResults{{lost, ProbeResult::Missing}, {reached, ProbeResult::Answers}};
  EXPECT_EQ(after_publishing({first_}), (Texts{"INTERFACE_STATE | interface STATE: N1 - Ethernet in N1",
                                               "NETWORK_STATE | network STATE: Cluster Network 1"}));
}

}  // namespace
}  // namespace clus::notify::test
