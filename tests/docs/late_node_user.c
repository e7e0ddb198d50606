// Creates C1, checks its callback, and then moves the core group to every node. With an argument, it first waits until
// each node is up. Exit status: 1 no cluster, 2 a report had a warning, 3 a move failed.
#ifdef _WIN32
#include <objbase.h>
#define pause_briefly() Sleep(20)
#else
#include <unistd.h>
#define pause_briefly() usleep(20000)
#endif
#include <clusapi.h>
#include <stdio.h>

static BOOL WINAPI progress(PVOID warnings, CLUSTER_SETUP_PHASE phase, CLUSTER_SETUP_PHASE_TYPE type,
                            CLUSTER_SETUP_PHASE_SEVERITY severity, DWORD percent, PCWSTR object, DWORD status) {
  (void)phase, (void)type, (void)percent, (void)object;
  if (status != ERROR_SUCCESS || severity != ClusterSetupPhaseInformational) ++*(int*)warnings;
  return TRUE;
}

int main(int argc, char** argv) {
  (void)argv;
  PCWSTR names[] = {CLUSAPI_TEXT("N1"), CLUSAPI_TEXT("N2"), CLUSAPI_TEXT("N3")};
  CLUSTER_IP_ENTRY address = {CLUSAPI_TEXT("10.0.0.30"), 24};
  CREATE_CLUSTER_CONFIG config = {.dwVersion = CLUSAPI_VERSION,
                                  .lpszClusterName = CLUSAPI_TEXT("C1"),
                                  .cNodes = 3,
                                  .ppszNodeNames = names,
                                  .cIpEntries = 1,
                                  .pIpEntries = &address,
                                  .managementPointType = CLUSTER_MGMT_POINT_TYPE_CNO};
#ifdef _WIN32
  CoInitializeEx(NULL, COINIT_MULTITHREADED | COINIT_DISABLE_OLE1DDE);
#endif
  int warnings = 0;
  const HCLUSTER cluster = CreateCluster(&config, progress, &warnings);
  if (!cluster || warnings) return cluster ? 2 : 1;
  const HGROUP core = OpenClusterGroup(cluster, CLUSAPI_TEXT("Cluster Group"));
  for (int i = 1; i <= 3; ++i) {
    const HNODE node = OpenClusterNode(cluster, names[i % 3]);  // the first node owns the group, so it comes last
    while (argc > 1 && GetClusterNodeState(node) != ClusterNodeUp) pause_briefly();
    const DWORD moved = MoveClusterGroup(core, node);
    if (moved != ERROR_SUCCESS && moved != ERROR_IO_PENDING) {
      printf("The move to N%d failed with error %u.\n", i % 3 + 1, (unsigned)moved);
      return 3;
    }
    while (GetClusterGroupState(core, NULL, NULL) != ClusterGroupOnline) pause_briefly();
    CloseClusterNode(node);
  }
  CloseClusterGroup(core);
  CloseCluster(cluster);
  return 0;
}
