#include "objects.hpp"

#include <utility>

#include "clusters.hpp"
#include "failure.hpp"
#include "relations.hpp"
#include "session.hpp"
#include "suggest.hpp"
#include "text.hpp"

namespace clusctl {
namespace {

// A list that a reader takes in.
std::string some_of(std::vector<std::string> names) {
  constexpr std::size_t kShown = 12;
  if (names.size() <= kShown) return listed_for_shell(names);
  const std::string more = " and " + std::to_string(names.size() - kShown) + " more";
  names.resize(kShown);
  return listed_for_shell(names) + more;
}

std::string hint_for(Kind kind, const std::string& wrong, const std::vector<std::string>& known) {
  const KindInfo& what = info(kind);
  const std::string none = "There is no " + std::string(what.noun) + " \"" + wrong + "\"";
  const std::string meant = did_you_mean(wrong, known);
  if (!meant.empty()) return none + meant;
  if (known.empty()) return none + "; there are no " + what.nouns + ".";
  return none + "; available: " + some_of(known) + ".";
}

// As Windows writes a GUID.
bool is_id_in_braces(const std::string& word) {
  return word.size() == 38 && word.starts_with('{') && word.ends_with('}') &&
         word.find_first_not_of("0123456789abcdefABCDEF-", 1) == word.size() - 1;
}

template <class Handle, class Open>
Handle open_object(HCLUSTER cluster, Kind kind, const std::string& name, Open open) {
  Handle handle(open(cluster, wide(name).c_str()));
  if (handle) return handle;
  Failure failed = failure(GetLastError());
  if (is_id_in_braces(name)) handle.reset(open(cluster, wide(name.substr(1, name.size() - 2)).c_str()));
  if (!handle) fail_to_open(std::move(failed), cluster, kind, name);
  return handle;
}

// The cause of such a failure names the clusters that there are.
std::string hint_for_cluster(DWORD code, const std::string& name) {
  std::vector<std::string> names;
  for (const auto& each : known_clusters()) names.push_back(each.name);
  if (code == EPT_S_NOT_REGISTERED && names.empty()) {
    return "Create a cluster with clusctl cluster create NAME --node NODE, or select one with clusctl --cluster NAME.";
  }
  if (code == EPT_S_NOT_REGISTERED) return "Name a cluster: clusctl --cluster NAME.";
  const std::string meant = did_you_mean(name, names);
  return meant.empty() ? meant : "There is no cluster \"" + name + "\"" + meant;
}

}  // namespace

const KindInfo& info(Kind kind) {
  static const KindInfo infos[] = {
      {"cluster", "clusters", 0, CLUS_OBJECT_CLUSTER, RPC_S_SERVER_UNAVAILABLE},
      {"node", "nodes", CLUSTER_ENUM_NODE, CLUS_OBJECT_NODE, ERROR_CLUSTER_NODE_NOT_FOUND},
      {"group", "groups", CLUSTER_ENUM_GROUP, CLUS_OBJECT_GROUP, ERROR_GROUP_NOT_FOUND},
      {"resource", "resources", CLUSTER_ENUM_RESOURCE, CLUS_OBJECT_RESOURCE, ERROR_RESOURCE_NOT_FOUND},
      {"resource type", "resource types", CLUSTER_ENUM_RESTYPE, CLUS_OBJECT_RESOURCE_TYPE,
       ERROR_CLUSTER_RESOURCE_TYPE_NOT_FOUND},
      {"network", "networks", CLUSTER_ENUM_NETWORK, CLUS_OBJECT_NETWORK, ERROR_CLUSTER_NETWORK_NOT_FOUND},
      {"network interface", "network interfaces", CLUSTER_ENUM_NETINTERFACE, CLUS_OBJECT_NETINTERFACE,
       ERROR_CLUSTER_NETINTERFACE_NOT_FOUND},
  };
  return infos[static_cast<std::size_t>(kind)];
}

void fail_to_open(Failure failed, HCLUSTER cluster, Kind kind, const std::string& name) {
  if (failed.code == info(kind).not_found) failed.hint = hint_for(kind, name, names_of(cluster, kind));
  throw Failure(std::move(failed));
}

void fail_to_open_cluster(Failure failed, const std::string& name) {
  const bool not_found = failed.code == RPC_S_SERVER_UNAVAILABLE || failed.code == EPT_S_NOT_REGISTERED;
  // A site that is out of reach would keep a hint waiting, and the cause names the clusters of one that is not.
  if (not_found && !uses_site() && cluster_without_quorum(name).empty())
    failed.hint = hint_for_cluster(failed.code, name);
  throw Failure(std::move(failed));
}

Cluster try_open_cluster(const std::string& name, Failure* failed) {
  try {
    const FromAnywhere anywhere;
    Cluster cluster(OpenCluster(name.empty() ? nullptr : wide(name).c_str()));
    if (!cluster) throw failure(GetLastError());
    return cluster;
  } catch (const Failure& refused) {
    if (failed != nullptr) *failed = refused;
    return {};
  }
}

Cluster open_cluster(const std::string& name) {
  Failure failed{};
  Cluster cluster = try_open_cluster(name, &failed);
  if (!cluster) fail_to_open_cluster(std::move(failed), name);
  return cluster;
}

Node open_node(HCLUSTER cluster, const std::string& name) {
  return open_object<Node>(cluster, Kind::Node, name, OpenClusterNode);
}

Group open_group(HCLUSTER cluster, const std::string& name) {
  return open_object<Group>(cluster, Kind::Group, name, OpenClusterGroup);
}

Resource open_resource(HCLUSTER cluster, const std::string& name) {
  return open_object<Resource>(cluster, Kind::Resource, name, OpenClusterResource);
}

Network open_network(HCLUSTER cluster, const std::string& name) {
  return open_object<Network>(cluster, Kind::Network, name, OpenClusterNetwork);
}

Interface open_interface(HCLUSTER cluster, const std::string& name) {
  return open_object<Interface>(cluster, Kind::Interface, name, OpenClusterNetInterface);
}

std::vector<std::string> names_of(HCLUSTER cluster, Kind kind) {
  return take_names(ClusterOpenEnum(cluster, info(kind).listed), ClusterEnum, ClusterCloseEnum);
}

}  // namespace clusctl
