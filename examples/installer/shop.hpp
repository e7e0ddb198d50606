#pragma once
// What the installer and the uninstaller of the product Shop share.
#include "cluster_api.hpp"

#define T CLUSAPI_TEXT

inline PCWSTR kNodes[] = {T("N1"), T("N2"), T("N3")};
inline constexpr PCWSTR kCluster = T("C1"), kRole = T("Shop");

inline BOOL WINAPI show_progress(PVOID, CLUSTER_SETUP_PHASE phase, CLUSTER_SETUP_PHASE_TYPE type,
                                 CLUSTER_SETUP_PHASE_SEVERITY, DWORD percent, PCWSTR object, DWORD status) {
  if (type != ClusterSetupPhaseEnd && type != ClusterSetupPhaseReport) return TRUE;
  std::printf("%3u%%  phase %3d  %s", unsigned{percent}, int{phase}, object ? ascii(object).c_str() : "");
  if (type == ClusterSetupPhaseEnd && status != ERROR_SUCCESS) std::printf(": error %u", unsigned{status});
  std::puts("");
  return TRUE;
}

// Opens the product's cluster, or returns null if there is none. Connects to a node, because the cluster's name may not
// be online yet.
inline Handle<HCLUSTER> find_cluster() {
  DWORD state = 0;
  check(api::GetNodeClusterState(kNodes[0], &state), "query the first node");
  if (state == ClusterStateNotInstalled || state == ClusterStateNotConfigured) return nullptr;
  auto cluster = own(api::OpenCluster(kNodes[0]), api::CloseCluster, "open the cluster");
  WCHAR name[MAX_CLUSTERNAME_LENGTH + 1];
  DWORD length = MAX_CLUSTERNAME_LENGTH + 1;
  check(api::GetClusterInformation(cluster.get(), name, &length, nullptr), "read the cluster's name");
  if (Text(name) != kCluster) throw std::runtime_error("The first node belongs to the cluster " + ascii(name) + ".");
  return cluster;
}

inline Handle<HGROUP> find_role(HCLUSTER cluster) {
  return own(api::OpenClusterGroup(cluster, kRole), api::CloseClusterGroup, "open the role", ERROR_GROUP_NOT_FOUND);
}

// Runs the program, and returns its exit status.
inline int run(void (*program)()) try {
#ifdef _WIN32
  check(CoInitializeEx(nullptr, COINIT_MULTITHREADED | COINIT_DISABLE_OLE1DDE), "start COM", S_FALSE);
#endif
  program();
  return 0;
} catch (const std::exception& failure) {
  std::fprintf(stderr, "%s\n", failure.what());
  return 1;
}
