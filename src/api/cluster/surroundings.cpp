// Where clusters and nodes run, and what follows from that for the name of a cluster. Virtual nodes run in no cloud.
#include "api/edge/guard.hpp"
#include "api/edge/objects.hpp"
#include "api/edge/text_io.hpp"
#include "model/cluster/name_resource.hpp"
#include "model/names.hpp"

using namespace clus;
using namespace clus::api;

namespace {

Status check_node(PCWSTR node) {
  const auto text = read_text(node, kNameLimit);
  if (!text) return text.error();
  std::string why;
  const auto name = model::check_name(*text, why);
  return name ? Error::None : name.error();
}

Status check_nodes(DWORD count, PCWSTR* nodes, const void* out) {
  if (count == 0 || !nodes || !out) return Error::InvalidParameter;
  for (DWORD i = 0; i < count; ++i)
    if (const Status valid = check_node(nodes[i]); !valid) return valid;
  return {};
}

CLUSTER_MGMT_POINT_RESTYPE type_of(model::NameResource resource) {
  const bool distributed = resource == model::NameResource::DistributedNetworkName;
  return distributed ? CLUSTER_MGMT_POINT_RESTYPE_DNN : CLUSTER_MGMT_POINT_RESTYPE_SNN;
}

}  // namespace

DWORD WINAPI DetermineCNOResTypeFromCluster(HCLUSTER hCluster, CLUSTER_MGMT_POINT_RESTYPE* pCNOResType) {
  return guard([&]() -> Status {
    if (!pCNOResType) return Error::InvalidParameter;
    const auto cluster = standing(cluster_of(hCluster));
    if (!cluster) return cluster.error();
    const auto resource = model::name_resource((*cluster)->engine->model(), (*cluster)->id());
    if (!resource) return resource.error();
    *pCNOResType = type_of(*resource);
    return {};
  });
}

DWORD WINAPI DetermineCNOResTypeFromNodelist(DWORD cNodes, PCWSTR* ppszNodeNames, CLUSTER_MGMT_POINT_RESTYPE* pCNOResType) {
  return guard([&]() -> Status {
    const Status valid = check_nodes(cNodes, ppszNodeNames, pCNOResType);
    if (valid) *pCNOResType = CLUSTER_MGMT_POINT_RESTYPE_SNN;
    return valid;
  });
}

DWORD WINAPI DetermineClusterCloudTypeFromCluster(HCLUSTER hCluster, PCLUSTER_CLOUD_TYPE pCloudType) {
  return guard([&]() -> Status {
    if (!pCloudType) return Error::InvalidParameter;
    const auto cluster = standing(cluster_of(hCluster));
    if (!cluster) return cluster.error();
    *pCloudType = CLUSTER_CLOUD_TYPE_NONE;
    return {};
  });
}

DWORD WINAPI DetermineClusterCloudTypeFromNodelist(DWORD cNodes, PCWSTR* ppszNodeNames, PCLUSTER_CLOUD_TYPE pCloudType) {
  return guard([&]() -> Status {
    const Status valid = check_nodes(cNodes, ppszNodeNames, pCloudType);
    if (valid) *pCloudType = CLUSTER_CLOUD_TYPE_NONE;
    return valid;
  });
}

DWORD WINAPI GetNodeCloudTypeDW(PCWSTR ppszNodeName, DWORD* NodeCloudType) {
  return guard([&]() -> Status {
    if (!NodeCloudType) return Error::InvalidParameter;
    const Status valid = check_node(ppszNodeName);
    if (valid) *NodeCloudType = CLUSTER_CLOUD_TYPE_NONE;
    return valid;
  });
}
