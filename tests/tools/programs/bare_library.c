/* A library that can be asked to create a cluster, refuses, and has no function that tells why: as the system's own. */
#include <clusapi.h>

HCLUSTER WINAPI CreateCluster(PCREATE_CLUSTER_CONFIG config, PCLUSTER_SETUP_PROGRESS_CALLBACK callback,
                              PVOID argument) {
  (void)config, (void)callback, (void)argument;
  return NULL;
}

BOOL WINAPI CloseCluster(HCLUSTER cluster) {
  (void)cluster;
  return FALSE;
}

DWORD WINAPI GetLastError(void) { return ERROR_ACCESS_DENIED; }
