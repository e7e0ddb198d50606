// Test operations that define a simulated cluster's networks, and mark its core resources.
#include <algorithm>
#include <set>
#include <utility>

#include "api/testing/operation.hpp"
#include "base/text.hpp"
#include "model/cluster/layout.hpp"
#include "model/names.hpp"
#include "model/state/objects/standard_objects.hpp"

namespace clus::api::testing {
namespace {

Result<model::DeclaredInterface> interface_in(Json json, const model::Subnet& subnet, std::size_t network) {
  using Type = Parameter::Type;
  const Status checked = check_members(
      json, {{"node", Type::Text, true}, {"adapter", Type::Text}, {"address", Type::Text}, {"described", Type::Flag}});
  if (!checked) return checked.error();
  model::DeclaredInterface declared{json.value("node", ""), json.value("adapter", model::adapter_name(network)),
                                    json.value("address", ""), json.value("described", false)};
  if (!model::check_object_name(declared.node + " - " + declared.adapter))
    return refuse_argument("Invalid adapter name " + quoted_name(declared.adapter) + ".");
  if (declared.address.empty()) return declared;
  const auto address = parse_ip(declared.address);
  if (!address || !subnet.contains(*address) || why_no_host(*address, subnet.prefix) != nullptr)
    return refuse_argument(quoted_name(declared.address) + " is not a host address in its subnet.");
  declared.address = ip_text(*address);
  return declared;
}

Result<model::DeclaredNetwork> network_in(Json json, std::size_t index) {
  using Type = Parameter::Type;
  const Status checked = check_members(
      json,
      {{"id", Type::Text}, {"name", Type::Text, true}, {"subnet", Type::Text, true}, {"interfaces", Type::Objects}});
  if (!checked) return checked.error();
  const auto subnet = model::parse_subnet(json.value("subnet", ""));
  if (!subnet) return refuse_argument(R"(The argument "subnet" must be ADDRESS/PREFIX, such as 10.0.0.0/24.)");
  model::DeclaredNetwork network{json.value("id", ""), json.value("name", ""), *subnet, {}};
  if (!model::check_object_name(network.name))
    return refuse_argument("Invalid network name " + quoted_name(network.name) + ".");
  std::set<std::string> nodes;
  for (const Json& each : json.value("interfaces", Json::array())) {
    auto declared = interface_in(each, *subnet, index);
    if (!declared) return declared.error();
    if (!nodes.insert(fold_case(declared->node)).second)
      return refuse_argument(declared->node + " has two interfaces on the network " + quoted_name(network.name) + ".");
    network.interfaces.push_back(*std::move(declared));
  }
  return network;
}

Result<Json> set_networks(const TestRequest& request) {
  std::vector<model::DeclaredNetwork> networks;
  for (const Json& each : request.arguments.at("networks")) {
    auto network = network_in(each, networks.size());
    if (!network) return network.error();
    const auto is_namesake = [&](const model::DeclaredNetwork& other) {
      return same_folded(other.name, network->name);
    };
    if (std::any_of(networks.begin(), networks.end(), is_namesake))
      return refuse_argument("Two networks are named " + quoted_name(network->name) + ".");
    networks.push_back(*std::move(network));
  }
  if (networks.empty()) return refuse_argument("A cluster needs at least one network.");
  const auto id = request.running_cluster();
  if (!id) return id.error();
  const auto reserved = request.arguments.value("reserved", std::vector<std::string>());
  return empty_reply(model::declare_networks(request.engine().model(), *id, networks, reserved));
}

Result<Json> set_core_resource(const TestRequest& request) {
  const auto id = request.running_cluster();
  if (!id) return id.error();
  return empty_reply(model::set_core(request.engine().model(), *id, request.text("id"), request.flag("core")));
}

}  // namespace

/// ## Networks
///
/// - layout networks: replaces the networks of a simulated cluster
/// - layout core: makes a resource a core resource, or an ordinary one
///
/// `layout networks` takes the complete list of networks. To keep a network, list it with its `id` and its current
/// `name` and `subnet`. An entry without an `id` creates a network, and networks that you omit are deleted. An
/// interface without an `address` keeps its own, or gets a free one that is not in `reserved`.
///
/// An interface with `described: true` may share its address with a node of another cluster, as that of a described
/// computer may.
///
/// ```json
/// {"networks": [{"name": "Lan", "subnet": "10.0.0.0/24",
///                "interfaces": [{"node": "N1", "adapter": "eth0", "address": "10.0.0.1"}, {"node": "N2"}]}]}
/// ```
Operations layout_operations() {
  using Type = Parameter::Type;
  return {{"layout networks", {{"networks", Type::Objects, true}, {"reserved", Type::Texts}}, set_networks},
          {"layout core", {{"id", Type::Text, true}, {"core", Type::Flag, true}}, set_core_resource}};
}

}  // namespace clus::api::testing
