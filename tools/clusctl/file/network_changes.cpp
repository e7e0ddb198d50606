#include "network_changes.hpp"

#include <algorithm>

#include "difference.hpp"
#include "model/catalog/standard_types.hpp"
#include "values.hpp"

namespace clusctl::file {
namespace {

Json json_of_interface(const Object& cluster, const Object& node, const Object& link) {
  return {{"node", node.name},
          {"adapter", link.adapter},
          {"address", link.address},
          {"described", named(cluster.computers, node.name) != nullptr}};
}

Json json_of_new_network(const Object& cluster, const Object& network) {
  Json links = Json::array();
  for (const Object& node : cluster.nodes)
    if (const Object* link = named(node.interfaces, network.name))
      links.push_back(json_of_interface(cluster, node, *link));
  return {{"name", network.name},
          {"subnet", network.subnet},
          {"interfaces", std::move(links)},
          {"allNodes", network.on_nodes.empty()}};
}

void add_changes_of_interfaces(const Object& cluster, const Object& network, Json& changes) {
  const auto disconnect = [&](const Object& node) {
    changes["disconnect"].push_back({{"network", network.present->id}, {"node", node.name}});
  };
  for (const Object& node : cluster.nodes) {
    const Object* const link = named(node.interfaces, network.name);
    if (!link && (!node.present || named(node.present->interfaces, network.present->name))) disconnect(node);
    if (!link || (link->present && !differs(*link, "address") && !differs(*link, "adapter"))) continue;
    changes["connect"].emplace_back(json_of_interface(cluster, node, *link))["network"] = network.present->id;
  }
  // A node that is about to be evicted frees its addresses now, because the file may give them to others.
  for (const Object& node : cluster.present->nodes)
    if (!named(cluster.nodes, node.name)) disconnect(node);
}

}  // namespace

Json network_changes(const Object& wanted) {
  Json changes;
  for (const Object& old : wanted.present->networks)
    if (std::ranges::count(wanted.networks, &old, &Object::present) == 0) changes["delete"].push_back(old.id);
  for (const Object& network : wanted.networks) {
    if (network.present)
      add_changes_of_interfaces(wanted, network, changes);
    else
      changes["create"].push_back(json_of_new_network(wanted, network));
  }
  if (changes.is_null()) return changes;
  changes["force"] = true;  // merge() has checked the file, and later steps move its addresses off deleted networks
  walk(wanted, [&](const Object& object, const Object&) {
    if (object.sort == Sort::Resource && clus::model::is_address_type(object.type))
      changes["reserved"].push_back(text_of(object.own, "Address"));
  });
  return changes;
}

}  // namespace clusctl::file
