// Where things may run: the nodes that a group prefers, and those that a resource can run on.
#include "api/edge/guard.hpp"
#include "api/edge/objects.hpp"
#include "api/edge/text_io.hpp"
#include "model/groups/owners.hpp"

using namespace clus;
using namespace clus::api;

namespace {

// A list may name the best nodes, and then all of them. A count beyond that is taken for a mistake, and nothing is read.
Result<std::vector<std::uint32_t>> read_nodes(const ClusterObject& cluster, DWORD count, HNODE* nodes) {
  if (count != 0 && !nodes) return Error::InvalidParameter;
  const auto view = cluster.look();
  if (!view) return view.error();
  if (count > 2 * (*view)->nodes.size()) return Error::InvalidParameter;
  std::vector<std::uint32_t> numbers;
  for (DWORD i = 0; i < count; ++i) {
    const auto node = node_of(nodes[i]);
    if (!node) return node.error();
    if ((*node)->cluster->id() != cluster.id()) return Error::InvalidParameter;
    numbers.push_back((*node)->number);
  }
  return numbers;
}

DWORD set_node_list(HGROUP hGroup, DWORD count, HNODE* nodes) {
  return guard([&]() -> Status {
    const auto group = changeable_object<GroupObject>(hGroup);
    if (!group) return group.error();
    const auto& cluster = *(*group)->cluster;
    const auto numbers = read_nodes(cluster, count, nodes);
    if (!numbers) return numbers.error();
    return model::set_preferred_owners(cluster.model(), cluster.id(), (*group)->id, *numbers);
  });
}

DWORD change_node(HRESOURCE hResource, HNODE hNode,
                  Status (*change)(model::Context, const std::string&, const std::string&, std::uint32_t)) {
  return guard([&]() -> Status {
    const auto resource = changeable_object<ResourceObject>(hResource);
    if (!resource) return resource.error();
    const auto node = changeable_node(hNode);
    if (!node) return node.error();
    const auto& cluster = *(*resource)->cluster;
    if ((*node)->cluster->id() != cluster.id()) return Error::InvalidParameter;
    if (const auto view = cluster.look(); !view) return view.error();
    return change(cluster.model(), cluster.id(), (*resource)->id, (*node)->number);
  });
}

}  // namespace

DWORD WINAPI SetClusterGroupNodeList(HGROUP hGroup, DWORD NodeCount, HNODE NodeList[]) {
  return set_node_list(hGroup, NodeCount, NodeList);
}

DWORD WINAPI SetClusterGroupNodeListEx(HGROUP hGroup, DWORD NodeCount, HNODE NodeList[], LPCWSTR lpszReason) {
  log_reason("SetClusterGroupNodeListEx", hGroup, lpszReason);
  return set_node_list(hGroup, NodeCount, NodeList);
}

DWORD WINAPI AddClusterResourceNode(HRESOURCE hResource, HNODE hNode) {
  return change_node(hResource, hNode, model::add_possible_owner);
}

DWORD WINAPI AddClusterResourceNodeEx(HRESOURCE hResource, HNODE hNode, LPCWSTR lpszReason) {
  log_reason("AddClusterResourceNodeEx", hResource, lpszReason);
  return change_node(hResource, hNode, model::add_possible_owner);
}

DWORD WINAPI RemoveClusterResourceNode(HRESOURCE hResource, HNODE hNode) {
  return change_node(hResource, hNode, model::remove_possible_owner);
}

DWORD WINAPI RemoveClusterResourceNodeEx(HRESOURCE hResource, HNODE hNode, LPCWSTR lpszReason) {
  log_reason("RemoveClusterResourceNodeEx", hResource, lpszReason);
  return change_node(hResource, hNode, model::remove_possible_owner);
}
