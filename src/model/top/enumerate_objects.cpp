// What groups, resources, resource types and networks have.
#include <algorithm>
#include <optional>
#include <set>

#include "base/text.hpp"
#include "model/top/enumerate.hpp"
#include "model/ground/keys.hpp"
#include "model/catalog/names.hpp"
#include "model/state/dependencies/dependency_graph.hpp"
#include "model/state/dependencies/resource_dependents.hpp"
#include "model/state/nodes/interfaces.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/refusals.hpp"
#include "model/state/resources/resource_rows.hpp"

namespace clus::model {
namespace {

using Listing = std::vector<Listed>;

// The registry of one cluster, as far as lists need it.
class Reader {
 public:
  Reader(Transaction& tx, const std::string& cluster_id) : tx_(tx), cluster_id_(cluster_id) {}

  std::optional<Record> object(ObjectKind kind, const std::string& id) {
    return tx_.read(keys::reg_object(cluster_id_, kind, id));
  }
  std::vector<std::pair<std::string, Record>> all(ObjectKind kind) { return tx_.list(keys::reg_objects(cluster_id_, kind)); }
  Rows of_type(const std::string& type) { return resources_of_types(tx_, cluster_id_, {type}); }

  void add_resource(const std::string& id, std::uint32_t type, Listing& out) {
    if (const auto resource = object(ObjectKind::Resource, id)) out.push_back({type, id, resource->text("Name")});
  }

  // The nodes of these numbers in their order; all nodes by number when there are none.
  void add_nodes(const std::vector<std::string>& numbers, bool all_if_none, std::uint32_t type, Listing& out) {
    for (const auto& number : numbers)
      if (const auto node = object(ObjectKind::Node, number)) out.push_back({type, number, node->text("NodeName")});
    if (!numbers.empty() || !all_if_none) return;
    const auto first = static_cast<std::ptrdiff_t>(out.size());
    for (const auto& [key, node] : all(ObjectKind::Node)) out.push_back({type, node.name, node.text("NodeName")});
    std::sort(out.begin() + first, out.end(), [](const Listed& a, const Listed& b) {
      return a.id.size() != b.id.size() ? a.id.size() < b.id.size() : a.id < b.id;       // decimal numbers
    });
  }

  std::optional<std::vector<Record>> interfaces_named_after(const std::string& node) {
    return model::interfaces_named_after(tx_, cluster_id_, node);
  }

  // Of `among`, or else of all.
  void add_interfaces(std::uint32_t type, const std::string& node, const std::string& network, Listing& out,
                      std::optional<std::vector<Record>> among = {}) {
    const std::size_t first = out.size();
    if (!among) {
      among.emplace();
      for (auto& [key, record] : all(ObjectKind::Interface)) among->push_back(std::move(record));
    }
    for (const Record& record : *among) {
      if (!node.empty() && record.text("Node") != node) continue;
      if (!network.empty() && record.text("Network") != network) continue;
      out.push_back({type, record.name, record.text("Name")});
    }
    sort_by_name(out, first);
  }

  const DependencyGraph& dependencies() {
    if (!dependencies_) dependencies_.emplace(tx_, cluster_id_, kResourceDependencies);
    return *dependencies_;
  }

  // Returns the direct dependents, in the order of their group.
  std::vector<std::string> dependents(const std::string& resource_id) {
    const Record row = tx_.read(keys::run_resource(cluster_id_, resource_id)).value_or(Record{});
    const std::string group_id = row.text(value::kGroup);
    const std::vector<std::string> found = ResourceDependents(tx_, cluster_id_, group_id).of(resource_id);
    if (found.size() < 2) return found;
    const std::set<std::string> wanted(found.begin(), found.end());
    std::vector<std::string> ordered = object(ObjectKind::Group, group_id).value_or(Record{}).list("Contains");
    std::erase_if(ordered, [&](const std::string& id) { return !wanted.contains(id); });
    return ordered;
  }

 private:
  Transaction& tx_;
  const std::string& cluster_id_;
  std::optional<DependencyGraph> dependencies_;     // read when asked for
};

template <class Fill>
Result<Listing> list_of(Context context, const std::string& cluster_id, Fill&& fill) {
  Listing listing;
  const Status done = inspect(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    listing.clear();
    Reader reader(tx, cluster_id);
    return fill(reader, listing);
  });
  if (!done) return done.error();
  return listing;
}

}  // namespace

Result<Listing> list_group(Context context, const std::string& cluster_id, const std::string& id, std::uint32_t types) {
  return list_of(context, cluster_id, [&](Reader& reader, Listing& out) -> Status {
    const auto group = reader.object(ObjectKind::Group, id);
    if (!group) return refusal::kGroupGone;
    if (types & list::kGroupResources)
      for (const auto& resource : group->list("Contains")) reader.add_resource(resource, list::kGroupResources, out);
    if (types & list::kGroupNodes) reader.add_nodes(group->list("PreferredOwners"), false, list::kGroupNodes, out);
    return {};
  });
}

Result<Listing> list_resource(Context context, const std::string& cluster_id, const std::string& id, std::uint32_t types) {
  return list_of(context, cluster_id, [&](Reader& reader, Listing& out) -> Status {
    const auto resource = reader.object(ObjectKind::Resource, id);
    if (!resource) return refusal::kResourceGone;
    if (types & list::kResourceDepends)
      for (const auto& other : reader.dependencies().providers(id)) reader.add_resource(other, list::kResourceDepends, out);
    if (types & list::kResourceProvides)
      for (const auto& other : reader.dependents(id)) reader.add_resource(other, list::kResourceProvides, out);
    if (types & list::kResourceNodes) reader.add_nodes(resource->list("PossibleOwners"), true, list::kResourceNodes, out);
    return {};
  });
}

Result<Listing> list_type(Context context, const std::string& cluster_id, const std::string& name, std::uint32_t types) {
  return list_of(context, cluster_id, [&](Reader& reader, Listing& out) -> Status {
    const auto type = name.find('\\') == std::string::npos ? reader.object(ObjectKind::ResourceType, name) : std::nullopt;
    if (!type || name.empty()) return Error::ResourceTypeNotFound;
    if (types & list::kTypeNodes) reader.add_nodes(type->list("PossibleOwners"), true, list::kTypeNodes, out);
    if ((types & list::kTypeResources) == 0) return {};
    const std::size_t first = out.size();
    for (const auto& [key, resource] : reader.of_type(type->name))
      out.push_back({list::kTypeResources, resource.name, resource.text("Name")});
    sort_by_name(out, first);
    return {};
  });
}

Result<Listing> list_network(Context context, const std::string& cluster_id, const std::string& id, std::uint32_t types) {
  return list_of(context, cluster_id, [&](Reader& reader, Listing& out) -> Status {
    if (!reader.object(ObjectKind::Network, id)) return refusal::kNetworkGone;
    if (types & list::kNetworkInterfaces) reader.add_interfaces(list::kNetworkInterfaces, "", id, out);
    return {};
  });
}

Result<Listing> list_interfaces(Context context, const std::string& cluster_id, const std::string& node,
                                const std::string& network) {
  return list_of(context, cluster_id, [&](Reader& reader, Listing& out) -> Status {
    const auto id_called = [&](ObjectKind kind, const char* value, const std::string& name, auto&& same) {
      for (const auto& [key, record] : reader.all(kind))
        if (same(record.text(value), name)) return record.name;
      return std::string();
    };
    std::string number, network_id;
    const auto named = node.empty() ? std::nullopt : reader.interfaces_named_after(node);
    if (!node.empty() && !named) {
      number = id_called(ObjectKind::Node, "NodeName", node,
                         [](const std::string& a, const std::string& b) { return name_key(a) == name_key(b); });
      if (number.empty()) return Error::NodeNotFound;
    }
    if (!network.empty()) {
      network_id = id_called(ObjectKind::Network, "Name", network, same_name);
      if (network_id.empty()) return Error::NetworkNotFound;
    }
    reader.add_interfaces(0, number, network_id, out, named);
    return {};
  });
}

}  // namespace clus::model
