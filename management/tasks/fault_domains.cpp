#include "tasks/fault_domains.hpp"

#include <algorithm>
#include <set>

#include "base/text.hpp"
#include "model/catalog/names.hpp"
#include "property_list/property_list.hpp"
#include "tasks/networks.hpp"
#include "tasks/parts.hpp"

namespace clus::tasks {
namespace {

constexpr char kHolderKey[] = "FaultDomains", kRevisionValue[] = "Revision";
constexpr std::pair<std::uint32_t, std::string_view> kFaultDomainTypes[] = {{FaultDomain::kSite, "Site"},
                                                                            {FaultDomain::kRack, "Rack"},
                                                                            {FaultDomain::kChassis, "Chassis"},
                                                                            {FaultDomain::kNode, "Node"}};

struct BatchCommand {
  CLUSTER_REG_COMMAND command;
  std::string name;
  DWORD type = 0;
  std::string data{};

  bool operator==(const BatchCommand&) const = default;
};
using Batch = std::vector<BatchCommand>;

client::RegistryKey root_key(const Handle& cluster, REGSAM access) {
  return owned(GetClusterKey(cluster.cluster(), access), ClusterRegCloseKey);
}

std::string stored_text(const client::RegistryKey& key, const char* name) {
  return client::decode_text(client::registry_value(key, name, REG_SZ));
}

[[noreturn]] void refuse_change(const std::string& name, const std::string& why) {
  raise({0, "The fault domain '" + name + "' " + why, Error::Kind::Refused});
}

// Returns the registry batch commands that write each fault domain, keyed by the path of the domain's registry key.
std::map<std::string, Batch> keys_of(const FaultDomains& tree) {
  std::map<std::string, Batch> keys;
  for (const auto& [folded, each] : tree.all()) {
    const bool is_node = each.type == FaultDomain::kNode;
    const std::string path = (is_node ? "Nodes" : kHolderKey) + ('\\' + each.id);
    Batch& batch = keys[path] = {{CLUSREG_CREATE_KEY, path}};
    const auto set_text = [&](const char* name, const std::string& text) {
      batch.push_back({CLUSREG_SET_VALUE, name, REG_SZ, property_list::text_bytes(text)});
    };
    set_text("Description", each.description);
    set_text("Location", each.location);
    if (is_node) {
      Texts above;
      for (const FaultDomain* at = each.parent; at; at = at->parent)
        above.insert(above.begin(), fault_domain_type_name(at->type) + ':' + at->name);
      batch.push_back({CLUSREG_SET_VALUE, "FaultDomain", REG_MULTI_SZ, property_list::texts_bytes(above)});
    } else {
      set_text("Name", each.name);
      batch.push_back({CLUSREG_SET_VALUE, "Type", REG_DWORD, property_list::number_bytes(each.type)});
      set_text("ParentId", each.parent ? each.parent->id : "");
    }
  }
  return keys;
}

// Commits a registry batch in which the command at index `condition` is a precondition. Returns false if that
// precondition does not hold, and throws for other failures.
bool commit_batch(const client::RegistryKey& root, const Batch& commands, INT condition) {
  HREGBATCH batch = nullptr;
  INT failed = -1;
  check(ClusterRegCreateBatch(root.get(), &batch));
  try {
    for (const auto& [command, name, type, data] : commands)
      check(ClusterRegBatchAddCommand(batch, command, wide(name).c_str(), type, data.empty() ? nullptr : data.data(),
                                      static_cast<DWORD>(data.size())));
  } catch (const Error&) {
    ClusterRegCloseBatch(batch, FALSE, &failed);
    throw;
  }
  const DWORD code = ClusterRegCloseBatch(batch, TRUE, &failed);
  if (failed != condition) check(code);
  return code == ERROR_SUCCESS;
}

// Maps the name of each IPv4 client network to the name of its site. Returns an empty map for a workgroup cluster.
std::map<std::string, std::string> subnet_sites_of(const Handle& cluster) {
  std::map<std::string, std::string> sites;
  if (model::domain_of(cluster.ask_text(CLCTL_GET_FQDN)).empty()) return sites;
  for (const Network& each : networks_of(cluster))
    if (each.is_for_clients && !each.subnet.network.v6) sites.emplace(each.name, "Site " + each.subnet.text());
  return sites;
}

void place_in_subnet_sites(const Handle& cluster, const std::map<std::string, std::string>& sites,
                           const std::string& only_node) {
  std::set<std::pair<std::string, std::string>> nodes_by_network;
  for (const std::string& name : cluster.list(CLUSTER_ENUM_NETINTERFACE)) {
    const Properties each(cluster.open(CLUS_OBJECT_NETINTERFACE, name));
    if (sites.contains(each.text("Network")) && (only_node.empty() || same_folded(each.text("Node"), only_node)))
      nodes_by_network.emplace(each.text("Network"), each.text("Node"));
  }
  FaultDomains::change(cluster, [&](FaultDomains& tree) {
    for (const auto& [network, node] : nodes_by_network) {
      if (const FaultDomain* const found = tree.find(node); !found || found->parent) continue;
      if (!tree.find(sites.at(network))) tree.add(sites.at(network), FaultDomain::kSite);
      tree.set(node, {.parent = sites.at(network)});
    }
  });
}

}  // namespace

std::string fault_domain_type_name(std::uint32_t type) {
  for (const auto& [known, name] : kFaultDomainTypes)
    if (known == type) return std::string(name);
  return type == 0 ? "Unknown" : std::to_string(type);
}

std::uint32_t fault_domain_type_named(std::string_view name) {
  for (const auto& [type, known] : kFaultDomainTypes)
    if (same_folded(known, name)) return type;
  return 0;
}

FaultDomains::FaultDomains(const Handle& cluster) : cluster_(cluster.cluster()) {
  const client::RegistryKey root = root_key(cluster, KEY_READ), holder = client::open_key(root, kHolderKey);
  revision_ = client::registry_value(holder, kRevisionValue, REG_DWORD);
  if (holder) read_domains(holder);
  for (const std::string& name : cluster.list(CLUSTER_ENUM_NODE)) {
    const auto node = cluster.try_open(CLUS_OBJECT_NODE, name);
    if (!node) continue;
    const Properties values(*node);
    const Texts above = values.texts("FaultDomain");
    const FaultDomain* const parent = above.empty() ? nullptr : find(above.back().substr(above.back().find(':') + 1));
    const std::string id = node->id();
    // If a site, rack or chassis has this node's name, give it another map key, so that the name finds the node.
    if (auto namesake = all_.extract(fold_case(name))) {
      namesake.key() += '\0';
      all_.insert(std::move(namesake));
    }
    all_.emplace(fold_case(name), FaultDomain{id, name, FaultDomain::kNode, values.text("Description"),
                                              stored_text(client::open_key(root, "Nodes\\" + id), "Location"),
                                              parent && parent->type < FaultDomain::kNode ? parent : nullptr});
  }
}

// Reads the sites, racks and chassis from the registry. Ignores a parent that is missing or not of a higher level.
void FaultDomains::read_domains(const client::RegistryKey& holder) {
  std::map<std::string, std::pair<FaultDomain*, std::string>> with_parent_ids;
  const auto next = [&](DWORD index, WCHAR* name, DWORD* cch) {
    return ClusterRegEnumKey(holder.get(), index, name, cch, nullptr);
  };
  for (const std::string& id : client::read_names(next)) {
    const client::RegistryKey key = client::open_key(holder, id);
    const std::string bytes = client::registry_value(key, "Type", REG_DWORD), name = stored_text(key, "Name");
    const auto type = static_cast<std::uint32_t>(property_list::number_in(bytes));
    if (bytes.empty() || type >= FaultDomain::kNode) continue;
    FaultDomain& read =
        all_[fold_case(name)] = {id, name, type, stored_text(key, "Description"), stored_text(key, "Location")};
    with_parent_ids[fold_case(id)] = {&read, fold_case(stored_text(key, "ParentId"))};
  }
  for (const auto& [id, each] : with_parent_ids)
    if (const auto parent = with_parent_ids.find(each.second);
        parent != with_parent_ids.end() && parent->second.first->type < each.first->type)
      each.first->parent = parent->second.first;
}

void FaultDomains::change(const Handle& cluster, const std::function<void(FaultDomains&)>& edit) {
  const client::RegistryKey root = root_key(cluster, KEY_ALL_ACCESS);
  for (;;) {
    FaultDomains tree(cluster);
    std::map<std::string, Batch> before = keys_of(tree);
    edit(tree);
    Batch batch{{CLUSREG_CREATE_KEY, kHolderKey},
                tree.revision_.empty()
                    ? BatchCommand{CLUSREG_CONDITION_NOT_EXISTS, kRevisionValue}
                    : BatchCommand{CLUSREG_CONDITION_IS_EQUAL, kRevisionValue, REG_DWORD, tree.revision_},
                {CLUSREG_SET_VALUE, kRevisionValue, REG_DWORD,
                 property_list::number_bytes(property_list::number_in(tree.revision_) + 1)}};
    const std::size_t without_changes = batch.size();
    for (const auto& [path, commands] : keys_of(tree))
      if (const auto stored = before.extract(path); !stored || stored.mapped() != commands)
        batch.insert(batch.end(), commands.begin(), commands.end());
    for (const auto& [path, commands] : before) batch.push_back({CLUSREG_DELETE_KEY, path});
    if (batch.size() == without_changes || commit_batch(root, batch, 1)) return;
    if (FaultDomains(cluster).revision_ == tree.revision_)
      raise({ERROR_INVALID_DATA, "The value FaultDomains\\Revision in the cluster registry is not a number."});
  }
}

const FaultDomain* FaultDomains::find(const std::string& name) const {
  const auto found = all_.find(fold_case(name));
  return found == all_.end() ? nullptr : &found->second;
}

FaultDomain& FaultDomains::get(const std::string& name, DWORD if_missing) {
  if (!find(name))
    raise({if_missing,
           "The fault domain '" + printable(name) + "' was not found in the cluster '" +
               client::name_of_cluster(cluster_) + "'.",
           Error::Kind::NotFound});
  return all_.at(fold_case(name));
}

void FaultDomains::check_new_name(const std::string& name) const {
  if (name.find_first_not_of(' ') == name.npos || to_utf16(name).size() > model::kMaxObjectName || has_controls(name))
    refuse_argument("The name of a fault domain has 1 to " + std::to_string(model::kMaxObjectName) +
                    " visible characters.");
  if (const FaultDomain* const other = find(name)) refuse_change(other->name, "already exists. Choose another name.");
}

void FaultDomains::add(const std::string& name, std::uint32_t type, const FaultDomainChanges& values,
                       const std::string& id) {
  if (type != FaultDomain::kSite && type != FaultDomain::kRack && type != FaultDomain::kChassis)
    refuse_argument("A new fault domain is a Site, a Rack or a Chassis, not " + fault_domain_type_name(type) +
                    ". A node is one as soon as it is added.");
  check_new_name(name);
  all_[fold_case(name)] = {id.empty() ? new_guid() : id, name, type};
  set(name, values);
}

void FaultDomains::set(const std::string& name, const FaultDomainChanges& changes) {
  FaultDomain& domain = get(name);
  if (changes.parent) {
    const FaultDomain* const parent =
        changes.parent->empty() ? nullptr : &get(*changes.parent, ERROR_CLUSTER_FAULT_DOMAIN_PARENT_NOT_FOUND);
    if (parent && parent->type >= domain.type)
      raise({ERROR_CLUSTER_FAULT_DOMAIN_INVALID_HIERARCHY,
             "The " + fault_domain_type_name(domain.type) + " '" + domain.name + "' cannot be a child of the " +
                 fault_domain_type_name(parent->type) + " '" + parent->name +
                 "'. From the top the order is Site, Rack, Chassis, Node.",
             Error::Kind::Refused});
    domain.parent = parent;
  }

  std::string texts = changes.description.value_or("") + changes.location.value_or("");
  std::erase_if(texts, [](char each) { return each == '\t' || each == '\r' || each == '\n'; });
  if (has_controls(texts))  // XML cannot represent control characters
    refuse_argument("The description or the location of '" + domain.name + "' has a control character.");
  domain.description = changes.description.value_or(domain.description);
  domain.location = changes.location.value_or(domain.location);

  if (!changes.name || *changes.name == domain.name) return;
  if (domain.type == FaultDomain::kNode) refuse_change(domain.name, "is a node, and keeps the name of its computer.");
  if (!same_folded(*changes.name, domain.name)) check_new_name(*changes.name);
  // Rename by changing the map entry's key in place, so that the children's `parent` pointers stay valid.
  auto entry = all_.extract(fold_case(domain.name));
  entry.key() = fold_case(entry.mapped().name = *changes.name);
  all_.insert(std::move(entry));
}

void FaultDomains::remove(const std::string& name) {
  const FaultDomain& domain = get(name);
  if (domain.type == FaultDomain::kNode) refuse_change(domain.name, "is a node. Evict it instead.");
  if (std::ranges::any_of(all_, [&](const auto& each) { return each.second.parent == &domain; }))
    refuse_change(domain.name, "has children. Give them another parent first.");
  all_.erase(fold_case(name));
}

void FaultDomains::clear() {
  std::erase_if(all_, [](const auto& each) { return each.second.type != FaultDomain::kNode; });
  for (auto& [folded, node] : all_) node.parent = nullptr;
}

void create_subnet_sites(const Handle& cluster) {
  if (const auto sites = subnet_sites_of(cluster); !sites.empty()) place_in_subnet_sites(cluster, sites, {});
}

void extend_subnet_sites(const Handle& cluster, const std::string& node) {
  const auto sites = subnet_sites_of(cluster);
  if (sites.empty()) return;
  const auto is_in_one = [&](const auto& each) {
    const FaultDomain* const parent = each.second.parent;
    return parent && std::ranges::any_of(sites, [&](const auto& site) { return site.second == parent->name; });
  };
  if (std::ranges::any_of(FaultDomains(cluster).all(), is_in_one)) place_in_subnet_sites(cluster, sites, node);
}

}  // namespace clus::tasks
