#include "phase_names.h"

static const struct {
  DWORD phase;
  const char* name;
} phases[] = {
    {ClusterSetupPhaseInitialize, "Initialize"},
    {ClusterSetupPhaseValidateNodeState, "ValidateNodeState"},
    {ClusterSetupPhaseValidateNetft, "ValidateNetft"},
    {ClusterSetupPhaseValidateClusDisk, "ValidateClusDisk"},
    {ClusterSetupPhaseConfigureClusSvc, "ConfigureClusSvc"},
    {ClusterSetupPhaseStartingClusSvc, "StartingClusSvc"},
    {ClusterSetupPhaseQueryClusterNameAccount, "QueryClusterNameAccount"},
    {ClusterSetupPhaseValidateClusterNameAccount, "ValidateClusterNameAccount"},
    {ClusterSetupPhaseCreateClusterAccount, "CreateClusterAccount"},
    {ClusterSetupPhaseConfigureClusterAccount, "ConfigureClusterAccount"},
    {ClusterSetupPhaseFormingCluster, "FormingCluster"},
    {ClusterSetupPhaseAddClusterProperties, "AddClusterProperties"},
    {ClusterSetupPhaseCreateResourceTypes, "CreateResourceTypes"},
    {ClusterSetupPhaseCreateGroups, "CreateGroups"},
    {ClusterSetupPhaseCreateIPAddressResources, "CreateIPAddressResources"},
    {ClusterSetupPhaseCreateNetworkName, "CreateNetworkName"},
    {ClusterSetupPhaseClusterGroupOnline, "ClusterGroupOnline"},
    {ClusterSetupPhaseGettingCurrentMembership, "GettingCurrentMembership"},
    {ClusterSetupPhaseAddNodeToCluster, "AddNodeToCluster"},
    {ClusterSetupPhaseNodeUp, "NodeUp"},
    {ClusterSetupPhaseApplyNetworkATCIntents, "ApplyNetworkATCIntents"},
    {ClusterSetupPhaseMoveGroup, "MoveGroup"},
    {ClusterSetupPhaseDeleteGroup, "DeleteGroup"},
    {ClusterSetupPhaseCleanupCOs, "CleanupCOs"},
    {ClusterSetupPhaseOfflineGroup, "OfflineGroup"},
    {ClusterSetupPhaseEvictNode, "EvictNode"},
    {ClusterSetupPhaseCleanupNode, "CleanupNode"},
    {ClusterSetupPhaseCoreGroupCleanup, "CoreGroupCleanup"},
    {ClusterSetupPhaseRepairCNOAccount, "RepairCNOAccount"},
    {ClusterSetupPhaseRepairDNSPermissions, "RepairDNSPermissions"},
    {ClusterSetupPhaseFailureCleanup, "FailureCleanup"},
};

const char* phase_name_at(size_t index, DWORD* phase) {
  if (index >= sizeof phases / sizeof *phases) return NULL;
  *phase = phases[index].phase;
  return phases[index].name;
}

const char* name_of_phase(DWORD phase) {
  size_t i;
  for (i = 0; i < sizeof phases / sizeof *phases; ++i) {
    if (phases[i].phase == phase) return phases[i].name;
  }
  return NULL;
}
