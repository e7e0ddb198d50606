// Where clusters and nodes run, and what follows from that for the name of a cluster. The configuration names their cloud.
#include "api/edge/guard.hpp"
#include "api/edge/objects.hpp"
#include "api/edge/text_io.hpp"
#include "model/cluster/name_resource.hpp"
#include "model/catalog/names.hpp"
#include "setup/validate.hpp"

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

// Of nodes whose names have been checked.
Result<config::Cloud> cloud_of_nodes(const Status& valid) {
  if (!valid) return valid.error();
  const auto engine = process().engine();
  if (!engine) return engine.error();
  return (*engine)->config().cloud;
}

static_assert(static_cast<int>(config::Cloud::None) == CLUSTER_CLOUD_TYPE_NONE);
static_assert(static_cast<int>(config::Cloud::Azure) == CLUSTER_CLOUD_TYPE_AZURE);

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
    const auto resource = model::name_resource((*cluster)->model(), (*cluster)->id());
    if (!resource) return resource.error();
    const auto automatic = setup::choose_name_resource(CLUSTER_MGMT_POINT_RESTYPE_AUTO, (*cluster)->engine->config().cloud);
    *pCNOResType = type_of(*resource == model::NameResource::None ? automatic : *resource);
    return {};
  });
}

DWORD WINAPI DetermineCNOResTypeFromNodelist(DWORD cNodes, PCWSTR* ppszNodeNames, CLUSTER_MGMT_POINT_RESTYPE* pCNOResType) {
  return guard([&]() -> Status {
    const auto cloud = cloud_of_nodes(check_nodes(cNodes, ppszNodeNames, pCNOResType));
    if (cloud) *pCNOResType = type_of(setup::choose_name_resource(CLUSTER_MGMT_POINT_RESTYPE_AUTO, *cloud));
    return cloud.error();
  });
}

DWORD WINAPI DetermineClusterCloudTypeFromCluster(HCLUSTER hCluster, PCLUSTER_CLOUD_TYPE pCloudType) {
  return guard([&]() -> Status {
    if (!pCloudType) return Error::InvalidParameter;
    const auto cluster = standing(cluster_of(hCluster));
    if (!cluster) return cluster.error();
    *pCloudType = static_cast<CLUSTER_CLOUD_TYPE>((*cluster)->engine->config().cloud);
    return {};
  });
}

DWORD WINAPI DetermineClusterCloudTypeFromNodelist(DWORD cNodes, PCWSTR* ppszNodeNames, PCLUSTER_CLOUD_TYPE pCloudType) {
  return guard([&]() -> Status {
    const auto cloud = cloud_of_nodes(check_nodes(cNodes, ppszNodeNames, pCloudType));
    if (cloud) *pCloudType = static_cast<CLUSTER_CLOUD_TYPE>(*cloud);
    return cloud.error();
  });
}

DWORD WINAPI GetNodeCloudTypeDW(PCWSTR ppszNodeName, DWORD* NodeCloudType) {
  return guard([&]() -> Status {
    if (!NodeCloudType) return Error::InvalidParameter;
    const auto cloud = cloud_of_nodes(check_node(ppszNodeName));
    if (cloud) *NodeCloudType = static_cast<DWORD>(*cloud);
    return cloud.error();
  });
}
