// Creates a cluster with a witness, and brings the role Shop online with an address, a name and a disk.
//
// The installer can be killed at any point and run again. Every run performs every step, and a step never concludes
// from an object's existence that the object is complete. The guide "Test an installer" has the commands.
#include "shop.hpp"

namespace {

constexpr PCWSTR kType = T("Shop Server");

Handle<HNODE> open_node(HCLUSTER cluster, PCWSTR name) {
  return own(api::OpenClusterNode(cluster, name), api::CloseClusterNode, "open a node");
}

Handle<HGROUP> open_group(HCLUSTER cluster, PCWSTR name) {
  return own(api::OpenClusterGroup(cluster, name), api::CloseClusterGroup, "open a group");
}

Handle<HRESOURCE> find_resource(HCLUSTER cluster, PCWSTR name) {
  return own(api::OpenClusterResource(cluster, name), api::CloseClusterResource, "open a resource",
             ERROR_RESOURCE_NOT_FOUND);
}

Handle<HRESOURCE> ensure_resource(HCLUSTER cluster, HGROUP group, PCWSTR name, PCWSTR type) {
  if (auto resource = find_resource(cluster, name)) return resource;
  return own(api::CreateClusterResource(group, name, type, 0), api::CloseClusterResource, "create a resource");
}

void ensure_dependency(HRESOURCE resource, HRESOURCE provider) {
  check(api::AddClusterResourceDependency(resource, provider), "add a dependency", ERROR_DEPENDENCY_ALREADY_EXISTS);
}

void bring_online(HGROUP group, const std::string& what) {
  wait_until_settled(group);  // a killed run may have left the group pending
  check(api::OnlineClusterGroup(group, nullptr), "start a group", ERROR_IO_PENDING);
  if (wait_until_settled(group) != ClusterGroupOnline) throw std::runtime_error("Cannot start " + what + ".");
}

Handle<HCLUSTER> ensure_cluster() {
  if (auto cluster = find_cluster()) return cluster;
  CLUSTER_IP_ENTRY address{T("10.0.0.30"), 24};
  CREATE_CLUSTER_CONFIG config{};
  config.dwVersion = CLUSAPI_VERSION;
  config.lpszClusterName = kCluster;
  config.cNodes = static_cast<DWORD>(std::size(kNodes));
  config.ppszNodeNames = kNodes;
  config.cIpEntries = 1;
  config.pIpEntries = &address;
  config.managementPointType = CLUSTER_MGMT_POINT_TYPE_CNO;
  return own(api::CreateCluster(&config, show_progress, nullptr), api::CloseCluster, "create the cluster");
}

// CreateCluster returns at quorum, so a node can still be on its way.
void wait_for_nodes(HCLUSTER cluster) {
  for (const PCWSTR name : kNodes) {
    const auto node = open_node(cluster, name);
    wait_for("node " + ascii(name), [&] {
      const CLUSTER_NODE_STATE state = api::GetClusterNodeState(node.get());
      if (state == ClusterNodeStateUnknown) check(api::GetLastError(), "read the state of a node");
      return state == ClusterNodeUp;
    });
  }
}

// Completes a partial success of CreateCluster. Examines the cluster, because a second run gets no progress reports.
void ensure_cluster_name(HCLUSTER cluster) {
  if (find_resource(cluster, T("Cluster Name"))) return;  // ensure_witness() starts the whole core group
  CREATE_CLUSTER_NAME_ACCOUNT account{};
  account.dwVersion = CLUSAPI_VERSION;
  account.lpszClusterName = kCluster;
  account.managementPointType = CLUSTER_MGMT_POINT_TYPE_CNO;
  check(api::CreateClusterNameAccount(cluster, &account, show_progress, nullptr), "create the cluster's name");
}

void ensure_witness(HCLUSTER cluster) {
  const auto core = open_group(cluster, T("Cluster Group"));
  const auto witness = ensure_resource(cluster, core.get(), T("Witness"), T("File Share Witness"));
  set_properties(witness.get(), {{T("SharePath"), T("\\\\FILES\\Witness")}});
  bring_online(core.get(), "the core group");
  check(api::SetClusterQuorumResource(witness.get(), nullptr, CLUS_HYBRID_QUORUM), "set the witness");
}

void ensure_type(HCLUSTER cluster) {
  check(api::CreateClusterResourceType(cluster, kType, kType, T("shop.dll"), 5'000, 60'000), "register the type",
        ERROR_OBJECT_ALREADY_EXISTS);
}

// Returns the group's first disk, or null.
Handle<HRESOURCE> find_disk(HCLUSTER cluster, HGROUP group) {
  const auto list =
      own(api::ClusterGroupOpenEnum(group, CLUSTER_GROUP_ENUM_CONTAINS), api::ClusterGroupCloseEnum, "list a group");
  for (DWORD index = 0;; ++index) {
    WCHAR name[1024], type[256];
    DWORD kind = 0, length = 1024;
    const DWORD error = api::ClusterGroupEnum(list.get(), index, &kind, name, &length);
    if (error == ERROR_NO_MORE_ITEMS) return nullptr;
    check(error, "list a group");
    auto resource = find_resource(cluster, name);
    if (!resource) continue;  // deleted since the list was made
    check(api::ClusterResourceControl(resource.get(), nullptr, CLUSCTL_RESOURCE_GET_RESOURCE_TYPE, nullptr, 0, type,
                                      sizeof type, nullptr),
          "read the type of a resource");
    if (Text(type) == T("Physical Disk")) return resource;
  }
}

Handle<HRESOURCE> ensure_disk(HCLUSTER cluster, HGROUP role) {
  if (auto disk = find_disk(cluster, role)) return disk;
  const auto storage = open_group(cluster, T("Available Storage"));
  wait_until_settled(storage.get());
  if (const Text owner = owner_of(role); owner != owner_of(storage.get())) {  // a disk changes groups only on one node
    check(api::MoveClusterGroup(storage.get(), open_node(cluster, owner.c_str()).get()), "move the available disks",
          ERROR_IO_PENDING);
    wait_until_settled(storage.get());
  }
  auto disk = find_disk(cluster, storage.get());
  if (!disk) throw std::runtime_error("The cluster has no available disk.");
  check(api::ChangeClusterResourceGroup(disk.get(), role), "move the disk");
  return disk;
}

void ensure_role(HCLUSTER cluster) {
  auto role = find_role(cluster);
  if (!role) role = own(api::CreateClusterGroup(cluster, kRole), api::CloseClusterGroup, "create the role");
  const auto disk = ensure_disk(cluster, role.get());
  const auto address = ensure_resource(cluster, role.get(), T("Shop Address"), T("IP Address"));
  set_properties(address.get(), {{T("Address"), T("10.0.0.31")}, {T("SubnetMask"), T("255.255.255.0")}});
  const auto name = ensure_resource(cluster, role.get(), T("Shop Name"), T("Network Name"));
  set_properties(name.get(), {{T("Name"), T("SHOP")}});
  const auto server = ensure_resource(cluster, role.get(), T("Shop Server"), kType);
  ensure_dependency(name.get(), address.get());
  ensure_dependency(server.get(), name.get());
  ensure_dependency(server.get(), disk.get());
  bring_online(role.get(), "the role");
}

void install() {
  const auto cluster = ensure_cluster();
  wait_for_nodes(cluster.get());
  ensure_cluster_name(cluster.get());
  ensure_witness(cluster.get());
  ensure_type(cluster.get());
  ensure_role(cluster.get());
  std::puts("Shop is installed.");
}

}  // namespace

int main() { return run(install); }
