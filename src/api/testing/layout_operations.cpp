// Test operations that define a simulated cluster's networks, and mark its core resources.
#include <algorithm>
#include <set>
#include <utility>

#include "api/testing/operation.hpp"
#include "base/text.hpp"
#include "model/catalog/names.hpp"
#include "model/catalog/standard_objects.hpp"
#include "model/cluster/layout.hpp"

namespace clus::api::testing {
namespace {

// Reads an interface whose members have been checked.
Result<model::DeclaredInterface> interface_in(const Json& json, const std::string& default_adapter) {
  model::DeclaredInterface declared{json.value("node", ""), json.value("adapter", default_adapter),
                                    json.value("address", ""), json.value("described", false)};
  if (!model::check_object_name(declared.node + " - " + declared.adapter))
    return refuse_argument("Invalid adapter name " + in_quotes(declared.adapter) + ".");
  if (declared.address.empty()) return declared;
  const auto address = parse_ip(declared.address);
  if (!address) return refuse_argument(in_quotes(declared.address) + " is not a host address in its subnet.");
  declared.address = ip_text(*address);
  return declared;
}

Parameters members_of_interface() {
  using Type = Parameter::Type;
  return {{"node", Type::Text, true}, {"adapter", Type::Text}, {"address", Type::Text}, {"described", Type::Flag}};
}

// Reads a network. `own_member` is the member that only the calling operation accepts.
Result<model::DeclaredNetwork> network_in(Json json, const Parameter& own_member, const std::string& default_adapter) {
  using Type = Parameter::Type;
  const Status checked = check_members(
      json, {own_member, {"name", Type::Text, true}, {"subnet", Type::Text, true}, {"interfaces", Type::Objects}});
  if (!checked) return checked.error();
  const auto subnet = model::parse_subnet(json.value("subnet", ""));
  if (!subnet) return refuse_argument(R"(The argument "subnet" must be ADDRESS/PREFIX, such as 10.0.0.0/24.)");
  model::DeclaredNetwork network{
      json.value("id", ""), json.value("name", ""), *subnet, {}, json.value("allNodes", false)};
  if (!model::check_object_name(network.name))
    return refuse_argument("Invalid network name " + in_quotes(network.name) + ".");
  std::set<std::string> nodes;
  for (Json& each : json.value("interfaces", Json::array())) {
    if (const Status known = check_members(each, members_of_interface()); !known) return known.error();
    auto declared = interface_in(each, default_adapter);
    if (!declared) return declared.error();
    const auto address = parse_ip(declared->address);
    if (address && (!subnet->contains(*address) || why_no_host(*address, subnet->prefix) != nullptr))
      return refuse_argument(in_quotes(declared->address) + " is not a host address in its subnet.");
    if (!nodes.insert(fold_case(declared->node)).second)
      return refuse_argument(declared->node + " has two interfaces on the network " + in_quotes(network.name) + ".");
    network.interfaces.push_back(*std::move(declared));
  }
  return network;
}

Result<Json> set_networks(const TestRequest& request) {
  std::vector<model::DeclaredNetwork> networks;
  for (const Json& each : request.arguments.at("networks")) {
    auto network = network_in(each, {"id", Parameter::Type::Text}, model::adapter_name(networks.size()));
    if (!network) return network.error();
    const auto is_namesake = [&](const model::DeclaredNetwork& other) {
      return same_folded(other.name, network->name);
    };
    if (std::any_of(networks.begin(), networks.end(), is_namesake))
      return refuse_argument("Two networks are named " + in_quotes(network->name) + ".");
    networks.push_back(*std::move(network));
  }
  if (networks.empty()) return refuse_argument("A cluster needs at least one network.");
  const auto id = request.running_cluster();
  if (!id) return id.error();
  const auto reserved = request.arguments.value("reserved", std::vector<std::string>());
  return empty_reply(model::declare_networks(request.engine().model(), *id, networks, reserved));
}

Result<Json> change_some_networks(const TestRequest& request) {
  using Type = Parameter::Type;
  using Texts = std::vector<std::string>;
  const Parameter network_id{"network", Type::Text, true};
  model::NetworkChanges changes;
  changes.deleted = request.arguments.value("delete", Texts());
  changes.is_forced = request.flag("force");
  for (const Json& each : request.arguments.value("create", Json::array())) {
    auto network = network_in(each, {"allNodes", Type::Flag}, {});
    if (!network) return network.error();
    changes.created.push_back(*std::move(network));
  }
  Parameters members = members_of_interface();
  members.push_back(network_id);
  for (Json& each : request.arguments.value("connect", Json::array())) {
    if (const Status known = check_members(each, members); !known) return known.error();
    auto link = interface_in(each, {});
    if (!link) return link.error();
    changes.connected.emplace_back(each.value("network", ""), *std::move(link));
  }
  for (Json& each : request.arguments.value("disconnect", Json::array())) {
    if (const Status known = check_members(each, {network_id, {"node", Type::Text, true}}); !known)
      return known.error();
    changes.disconnected.emplace_back(each.value("network", ""), each.value("node", ""));
  }
  const auto id = request.running_cluster();
  if (!id) return id.error();
  return empty_reply(
      model::change_networks(request.engine().model(), *id, changes, request.arguments.value("reserved", Texts())));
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
/// - layout change: changes single networks and interfaces in one transaction, and leaves the others as they are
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
///
/// | argument of `layout change` | value |
/// | --- | --- |
/// | `delete` | IDs of networks |
/// | `create` | networks without an `id`. With `allNodes: true`, every node gets an interface |
/// | `connect` | interfaces to add or change, each with the ID of its `network` |
/// | `disconnect` | interfaces to delete, by `network` and `node` |
/// | `force` | allows a repeated subnet, and deleting a network that a resource uses |
Operations layout_operations() {
  using Type = Parameter::Type;
  return {{"layout networks", {{"networks", Type::Objects, true}, {"reserved", Type::Texts}}, set_networks},
          {"layout change",
           {{"delete", Type::Texts},
            {"create", Type::Objects},
            {"connect", Type::Objects},
            {"disconnect", Type::Objects},
            {"reserved", Type::Texts},
            {"force", Type::Flag}},
           change_some_networks},
          {"layout core", {{"id", Type::Text, true}, {"core", Type::Flag, true}}, set_core_resource}};
}

}  // namespace clus::api::testing
