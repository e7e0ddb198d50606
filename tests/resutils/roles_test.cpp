// Which resource types make ResUtilGetClusterRoleState report a role as clustered.
#include <set>

#include "fixture.hpp"

namespace clus::test {
namespace {

using Roles = std::set<int>;

class ResutilsRoles : public ClusterTest {
 protected:
  Roles clustered_roles() const {
    Roles roles;
    for (int role = ClusterRoleDHCP; role <= ClusterRoleVirtualMachineReplicaBroker; ++role) {
      const CLUSTER_ROLE_STATE state = ResUtilGetClusterRoleState(cluster_.get(), static_cast<CLUSTER_ROLE>(role));
      EXPECT_NE(state, ClusterRoleUnknown) << role;
      if (state == ClusterRoleClustered) roles.insert(role);
    }
    return roles;
  }

  Cluster cluster_;
};

TEST_F(ResutilsRoles, one_resource_makes_only_the_roles_of_its_type_clustered) {
  const std::pair<const char*, Roles> rows[] = {
      {"DHCP Service", {ClusterRoleDHCP}},
      {"Distributed Transaction Coordinator", {ClusterRoleDTC}},
      {"File Server", {ClusterRoleFileServer}},
      {"File Share", {ClusterRoleFileServer, ClusterRoleFileShare}},
      {"Generic Application", {ClusterRoleGenericApplication}},
      {"Generic Script", {ClusterRoleGenericScript}},
      {"Generic Service", {ClusterRoleGenericService}},
      {"Microsoft iSNS", {ClusterRoleISCSINameServer}},
      {"MSMQ", {ClusterRoleMSMQ}},
      {"Microsoft Message Queue Server", {ClusterRoleMSMQ}},
      {"NFS Share", {ClusterRoleNFS}},
      {"Print Spooler", {ClusterRolePrintServer}},
      {"Distributed File System", {ClusterRoleStandAloneNamespaceServer, ClusterRoleDistributedFileSystem}},
      {"Volume Shadow Copy Service Task", {ClusterRoleVolumeShadowCopyServiceTask}},
      {"WINS Service", {ClusterRoleWINS}},
      {"Task Scheduler", {ClusterRoleTaskScheduler}},
      {"Network File System", {ClusterRoleNetworkFileSystem}},
      {"DFS Replicated Folder", {ClusterRoleDFSReplicatedFolder}},
      {"Distributed Network Name", {ClusterRoleDistributedNetworkName}},
      {"File Share Witness", {ClusterRoleFileShareWitness}},
      {"Physical Disk", {ClusterRoleHardDisk, ClusterRolePhysicalDisk}},
      {"IP Address", {ClusterRoleIPAddress}},
      {"IPv6 Address", {ClusterRoleIPV6Address}},
      {"IPv6 Tunnel Address", {ClusterRoleIPV6TunnelAddress}},
      {"iSCSI Target Server", {ClusterRoleISCSITargetServer}},
      {"Network Name", {ClusterRoleNetworkName}},
      {"Scale Out File Server", {ClusterRoleSODAFileServer}},
      {"Storage Pool", {ClusterRoleStoragePool}},
      {"Virtual Machine", {ClusterRoleVirtualMachine}},
      {"Virtual Machine Configuration", {ClusterRoleVirtualMachineConfiguration}},
      {"Virtual Machine Replication Broker", {ClusterRoleVirtualMachineReplicaBroker}},
      {"Cloud Witness", {}}};
  Request request("C1", {"N1"});
  request.config.managementPointType = CLUSTER_MGMT_POINT_TYPE_NONE;
  cluster_ = create(request);
  ASSERT_EQ(clustered_roles(), Roles());
  const Group group(CreateClusterGroup(cluster_.get(), W("Role")));
  for (const auto& [name, roles] : rows) {
    const Text type = wide(name);
    CreateClusterResourceType(cluster_.get(), type.c_str(), type.c_str(), W("own.dll"), 5000, 60000);  // if missing
    const Resource resource(CreateClusterResource(group.get(), W("Only"), type.c_str(), 0));
    EXPECT_EQ(clustered_roles(), roles) << name;
    ASSERT_OK(DeleteClusterResource(resource.get()));
  }
}

}  // namespace
}  // namespace clus::test
