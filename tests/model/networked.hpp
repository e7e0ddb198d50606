#pragma once
// A cluster with an address on each of its networks, and the group Web on N1.
#include "failover/world.hpp"
#include "fixture.hpp"
#include "formats.hpp"
#include "model/groups/groups.hpp"
#include "model/hosting/settle.hpp"
#include "model/properties/properties.hpp"
#include "model/resources/resources.hpp"

namespace clus::model::test {

class Networked : public ModelTest {
 protected:
  Plan plan_with(std::vector<std::string> nodes, int networks) {
    std::vector<Address> addresses;
    for (int i = 1; i <= networks; ++i) {
      const std::string prefix = "10.0." + std::to_string(i);
      addresses.push_back(v4(prefix + ".10", prefix + ".0"));
    }
    return plan_of("C1", std::move(nodes), addresses);
  }
  void set_up(const Plan& plan) {
    plan_ = make(plan);
    id_ = plan_.cluster_id;
    web_ = *create_group(context_, id_, "Web", 9'999, 1);
  }

  void set(const Target& target, bool common, const Record& values) {
    std::vector<ListedProperty> listed;
    for (const Value& value : values.values)
      listed.push_back({value.name, {listed_value(value, format_of(value.type))}});
    EXPECT_EQ(set_properties(context_, id_, target, common, listed, false).error(), Error::None);
  }
  void set_role(std::size_t network, std::uint32_t role) {
    Record values;
    values.set_number("Role", role);
    set({ObjectKind::Network, plan_.networks[network].id}, true, values);
  }

  // Returns a new address resource with these private properties. It has DHCP if `address` is "DHCP".
  std::string add_address(const std::string& group, const std::string& name, const std::string& address,
                          const std::string& network = "Cluster Network 1", const std::string& mask = "255.255.255.0") {
    std::string resource = *create_resource(context_, id_, group, name, "IP Address", false);
    Record values;
    values.set_number("EnableDhcp", address == "DHCP" ? 1 : 0);
    if (!address.empty() && address != "DHCP") values.set_text("Address", address);
    if (!network.empty()) values.set_text("Network", network);
    if (!mask.empty()) values.set_text("SubnetMask", mask);
    set({ObjectKind::Resource, resource}, false, values);
    return resource;
  }

  // A program for which a start takes 100 ms.
  Context slow() { return {store_, random_, clock_, &slow_}; }
  void pass(Millis ms) {
    clock_.now_ms += ms;
    EXPECT_EQ(settle_groups(context_, id_).error(), Error::None);
  }

  failover::Resource resource(const std::string& resource_id) {
    failover::Resource found;
    EXPECT_TRUE(inspect(context_, {keys::seq(id_)}, [&](Transaction& tx) {
      found = Hosting(tx, context_, id_).load_resource_with_group(resource_id)->resource();
      return Status();
    }));
    return found;
  }

  const faults::Simulation slow_{100, 0, {}, false};
  Plan plan_;
  std::string id_, web_;
};

}  // namespace clus::model::test
