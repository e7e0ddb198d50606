#include "defaults.hpp"

#include <algorithm>
#include <set>

#include "base/text.hpp"
#include "base/windows_release.hpp"
#include "format.hpp"
#include "model/catalog/names.hpp"
#include "model/catalog/plan.hpp"
#include "model/catalog/standard_objects.hpp"
#include "model/catalog/standard_types.hpp"
#include "possible_owners.hpp"
#include "printing/text.hpp"
#include "property_list/property_list.hpp"
#include "releases.hpp"
#include "settings.hpp"
#include "tasks/networks.hpp"
#include "values.hpp"
#include "writer.hpp"

namespace clusctl::file {
namespace {

namespace model = clus::model;

// Calls `visit(member, default)` for a resource type's DLL and display name, a group's type, or the quorum folder.
template <class Visit>
void each_plain_default(Object& object, Visit visit) {
  if (object.sort == Sort::Type) {
    const model::StandardType* standard = model::find_standard_type(object.name);
    visit(object.dll, standard ? standard->dll : object.name + ".dll");
    visit(object.display_name, standard && standard->display ? standard->display : object.name);
  } else if (object.sort == Sort::Group) {
    const bool is_core = same_name(object.name, model::kCoreGroup);
    visit(object.type, is_core ? kCoreType : same_name(object.name, model::kStorageGroup) ? kStorageType : "Unknown");
  } else if (object.sort == Sort::Cluster && !object.witness.empty()) {
    visit(object.folder, "\\MSCS\\");
  }
}

void add_keys_on_the_way(Keys& keys) {
  for (const auto& [folded, key] : Keys(keys))
    for (std::size_t cut = key.path.find('\\'); cut != std::string::npos; cut = key.path.find('\\', cut + 1)) {
      const std::string above = key.path.substr(0, cut);
      if (!same_name(above, "Parameters")) keys.emplace(clus::fold_case(above), Key{above, {}, key.line});
    }
}

void drop_keys_on_the_way(Keys& keys) {
  for (auto key = keys.begin(); key != keys.end();) {
    const auto below = keys.lower_bound(key->first + '\\');
    const bool has_subkeys = below != keys.end() && below->first.starts_with(key->first + '\\');
    key = has_subkeys && key->second.values.empty() ? keys.erase(key) : std::next(key);
  }
}

// Returns the Network and the SubnetMask or PrefixLength that follow from a resource's Address. An unchanged address
// stays on its current network.
std::vector<Setting> implied_by_address(const Object& cluster, const Object& resource) {
  const auto address = clus::parse_ip(text_of(resource.own, "Address"));
  if (!address) return {};
  std::vector<clus::tasks::Network> networks;
  for (const Object& each : cluster.networks) {
    const bool is_for_clients =
        !setting_in(each.common, "Role") || (number_of(each.common, "Role") & ClusterNetworkRoleClientAccess) != 0;
    if (const auto subnet = parse_subnet(each.subnet); subnet && subnet->contains(*address))
      networks.push_back({each.name, *subnet, is_for_clients});
  }
  if (networks.empty()) return {};
  const clus::tasks::Network* network = clus::tasks::client_network_of(networks, *address);
  if (resource.present && clus::parse_ip(text_of(resource.present->own, "Address")) == address)
    for (const auto& each : networks)
      if (same_name(each.name, text_of(resource.present->own, "Network"))) network = &each;
  if (!network) network = &networks.front();
  const auto prefix = network->subnet.prefix;
  return {text_setting("Network", network->name),
          address->v6 ? number_setting("PrefixLength", prefix) : text_setting("SubnetMask", clus::netmask(prefix))};
}

std::vector<Setting> implied_properties(const Object& cluster, const Object& object) {
  if (object.sort != Sort::Resource && object.sort != Sort::Volume) return {};
  if (model::is_address_type(object.type)) return implied_by_address(cluster, object);
  if (object.core && model::is_name_type(object.type))
    return {text_setting("Name", model::netbios_name(cluster.name)), text_setting("DnsName", cluster.name)};
  if (object.type == kDiskType && !text_of(object.own, "DiskIdGuid").empty()) return {number_setting("DiskIdType", 1)};
  if (object.type == kDiskType && number_of(object.own, "DiskSignature") != 0) return {number_setting("DiskIdType", 0)};
  const Object* type = object.type == "Virtual Machine" ? named(cluster.types, object.type) : nullptr;
  const Setting* inherited = type ? setting_in(type->own, "DefaultMoveType") : nullptr;
  return inherited ? std::vector{*inherited} : std::vector<Setting>();
}

void drop_implied_properties(const Object& cluster, Object& object) {
  for (const Setting& implied : implied_properties(cluster, object)) {
    const Setting* given = setting_in(object.own, implied.name);
    if (!given)
      put(object.own, default_setting(object, Scope::Private, implied.name));
    else if (*given == implied)
      object.own.erase(clus::fold_case(implied.name));
  }
}

// Sorts node names into the cluster's node order. Clears a list of all nodes, because an empty list means all.
void normalize_nodes(const Object& cluster, Names& names) {
  if (names.empty()) return;
  Names ordered;
  for (const Object& node : cluster.nodes)
    if (has_name(names, node.name)) ordered.push_back(node.name);
  names = ordered.size() == cluster.nodes.size() ? Names() : ordered;
}

// Marks a resource offline if all alternatives of one of its dependencies are. Then marks a non-empty group offline
// exactly if all its resources are.
void spread_offline(Object& group) {
  // The library refuses longer dependency chains.
  constexpr int kLongestChain = 100;
  std::set<std::string> offline;
  const auto is_offline = [&](const std::string& name) { return offline.contains(name); };
  const auto is_lost = [&](const Names& part) { return std::all_of(part.begin(), part.end(), is_offline); };
  for (int round = 0; round <= kLongestChain; ++round) {
    const std::size_t before = offline.size();
    for (Object& each : group.resources) {
      each.offline = each.offline || std::any_of(each.needs.begin(), each.needs.end(), is_lost);
      if (each.offline) offline.insert(each.name);
    }
    if (offline.size() == before) break;
  }
  if (!group.resources.empty()) group.offline = offline.size() == group.resources.size();
}

// Clears the default adapter names of a network's interfaces. Also clears their addresses, if all equal those that
// `apply` would assign in an empty state folder.
void condense_interfaces(Object& cluster, std::size_t index) {
  const Object& network = cluster.networks[index];
  const model::Subnet subnet = *parse_subnet(network.subnet);
  std::uint32_t number = std::min<std::uint32_t>(clus::host_numbers(subnet.network, subnet.prefix).last, 0xFFFE);
  std::vector<Object*> on_it;
  bool are_usual = true;
  for (Object& node : cluster.nodes)
    for (Object& each : node.interfaces) {
      if (each.name != network.name) continue;
      on_it.push_back(&each);
      are_usual = are_usual && each.address == clus::ip_text(clus::host_at(subnet.network, number--));
    }
  for (Object* each : on_it) {
    if (are_usual) each->address.clear();
    if (each->adapter == default_adapter(index)) each->adapter.clear();
  }
}

void condense_networks(Object& cluster) {
  for (std::size_t i = 0; i < cluster.networks.size(); ++i) condense_interfaces(cluster, i);
  bool is_named = false;
  for (Object& node : cluster.nodes) {
    std::erase_if(node.interfaces, is_blank);
    is_named = is_named || !node.interfaces.empty();
  }
  if (is_named || cluster.networks.size() != 1) return;
  Object only = cluster.networks.front();
  const bool is_usual = only.name == default_network().name && only.subnet == default_network().subnet;
  only.subnet.clear();
  if (is_usual && is_blank(only)) cluster.networks.clear();
}

}  // namespace

void fill_plain_defaults(Object& cluster) {
  walk(cluster, [](Object& object, Object& container) {
    each_plain_default(object, [](std::string& text, const std::string& usual) {
      if (text.empty()) text = usual;
    });
    if (object.sort == Sort::Node && object.version.empty())
      object.version = clus::version_text(clus::kDefaultRelease.os);
    if (object.sort == Sort::Volume) object.type = kDiskType;
    if (object.sort == Sort::Resource && container.offline) object.offline = true;
    add_keys_on_the_way(object.registry);
  });
}

void fill_implied_properties(Object& cluster) {
  fill_implied_versions(cluster);
  walk(cluster, [&](Object& object, Object&) {
    if (object.place.line == 0) return;
    for (const Setting& implied : implied_properties(cluster, object))
      if (!setting_in(object.own, implied.name)) put(object.own, implied);
    drop_defaults(object);
  });
}

void normalize(Object& cluster) {
  walk(cluster, [&](Object& object, Object&) {
    if (object.sort == Sort::Group)
      spread_offline(object);
    else
      normalize_nodes(cluster, object.owners);
    normalize_nodes(cluster, object.on_nodes);
    if (object.sort != Sort::Set) std::ranges::sort(object.members);
    for (Names* names : {&object.member_volumes, &object.needed_groups, &object.needed_sets})
      std::sort(names->begin(), names->end());
  });
}

void condense(Object& cluster) {
  drop_implied_versions(cluster);
  for (Objects* owned : {&cluster.groups, &cluster.volumes})
    for (Object& each : *owned)
      if (each.node == default_node(cluster, each) && can_run_on(cluster, each, each.node)) each.node.clear();
  walk(cluster, [&](Object& object, Object& container) {
    drop_implied_properties(cluster, object);
    drop_keys_on_the_way(object.registry);
    if (object.sort == Sort::Resource && container.offline) object.offline = false;
    each_plain_default(object, [](std::string& text, const std::string& usual) {
      if (text == usual) text.clear();
    });
  });
  condense_networks(cluster);
  std::erase_if(cluster.types,
                [](const Object& type) { return model::find_standard_type(type.name) && is_blank(type); });
  std::erase_if(cluster.groups, [](const Object& group) {
    return (group.name == model::kCoreGroup || group.name == model::kStorageGroup) && is_blank(group);
  });
}

Object default_network() {
  Object network{Sort::Network, model::default_network_name(0)};
  network.subnet = model::kDefaultNetwork + ('/' + std::to_string(model::kDefaultPrefix));
  return network;
}

std::string default_adapter(std::size_t network) { return model::adapter_name(network); }

std::string default_node(const Object& cluster, const Object& group) {
  std::vector<const Object*> candidates;
  if (group.sort == Sort::Group)
    for (const std::string& preferred : group.owners)
      if (const Object* node = named(cluster.nodes, preferred)) candidates.push_back(node);
  for (const Object& node : cluster.nodes) candidates.push_back(&node);
  for (const bool has_to_be_up : {true, false})
    for (const Object* node : candidates)
      if ((node->state.empty() || !has_to_be_up) && can_run_on(cluster, group, node->name)) return node->name;
  return candidates.empty() ? std::string() : candidates.front()->name;
}

}  // namespace clusctl::file
