// An installer for `clusctl explore --rerun`, which creates a cluster, adds a node and creates the role Shop.
//   rerun_installer [VARIANT]
// The variants "skips", "fails", "hangs" and "crashes" mishandle an existing cluster. The others are correct: "moves"
// leaves the role on another node in a second run, "stamps" stores the time, and "replaces" deletes and creates the
// role's first resource and its settings again.
#include <clusapi.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#define T CLUSAPI_TEXT

static const char* variant = "";
static int is(const char* name) { return strcmp(variant, name) == 0; }

static void require(int holds, const char* what) {
  if (holds) return;
  printf("%s failed\n", what);
  exit(1);
}

static void stamp(HGROUP role) {
  struct timespec now = {time(NULL), clock()};
  const HKEY key = GetClusterGroupKey(role, KEY_ALL_ACCESS);
  require(ClusterRegSetValue(key, T("Installed"), REG_BINARY, (const BYTE*)&now, sizeof now) == 0, "The stamp");
  ClusterRegCloseKey(key);
}

static void replace_resource(HCLUSTER cluster, HGROUP role) {
  PCWSTR names[] = {T("First"), T("Second"), T("Top")};
  HRESOURCE all[3];
  for (int i = 0; i < 3; ++i) all[i] = OpenClusterResource(cluster, names[i]);
  if (all[0] && all[2]) RemoveClusterResourceDependency(all[2], all[0]);
  if (all[0]) require(DeleteClusterResource(all[0]) == ERROR_SUCCESS, "DeleteClusterResource");
  for (int i = 0; i < 3; ++i)
    if (i == 0 || !all[i]) all[i] = CreateClusterResource(role, names[i], T("Generic Service"), 0);
  for (int i = 0; i < 2; ++i) {
    const DWORD error = AddClusterResourceDependency(all[2], all[i]);
    require(error == ERROR_SUCCESS || error == ERROR_DEPENDENCY_ALREADY_EXISTS, "AddClusterResourceDependency");
  }
}

// Stores enough values for some to get rows of their own, in an order that differs in a second run.
static void store_values(HGROUP role, int is_reversed) {
  const HKEY parent = GetClusterGroupKey(role, KEY_ALL_ACCESS);
  HKEY key = NULL;
  ClusterRegDeleteKey(parent, T("Settings"));
  require(ClusterRegCreateKey(parent, T("Settings"), 0, KEY_ALL_ACCESS, NULL, &key, NULL) == 0, "The key");
  PCWSTR names[] = {T("One"), T("Two"), T("Three"), T("Four")};
  static const BYTE data[300];
  for (int i = 0; i < 4; ++i)
    require(ClusterRegSetValue(key, names[is_reversed ? 3 - i : i], REG_BINARY, data, sizeof data) == 0, "A value");
}

int main(int argc, char** argv) {
  if (argc > 1) variant = argv[1];
  PCWSTR nodes[] = {T("N1"), T("N2")};
  CREATE_CLUSTER_CONFIG config = {.dwVersion = CLUSAPI_VERSION, .lpszClusterName = T("C1"), .cNodes = 2};
  config.ppszNodeNames = nodes;
  HCLUSTER cluster = is("fails") ? NULL : OpenCluster(T("N1"));
  const int existed = cluster != NULL;
  if (existed && is("skips")) return 0;
  if (existed && is("crashes")) abort();
  while (existed && is("hangs")) CloseCluster(OpenCluster(T("N1")));
  if (!cluster) cluster = CreateCluster(&config, NULL, NULL);  // place: create
  require(cluster != NULL, "CreateCluster");
  HNODE node = OpenClusterNode(cluster, T("N3"));
  if (!node) node = AddClusterNode(cluster, T("N3"), NULL, NULL);
  require(node != NULL, "AddClusterNode");
  HGROUP role = OpenClusterGroup(cluster, T("Shop"));
  if (!role) role = CreateClusterGroup(cluster, T("Shop"));
  require(role != NULL, "CreateClusterGroup");
  if (existed && is("moves")) require(MoveClusterGroup(role, node) == ERROR_SUCCESS, "MoveClusterGroup");
  if (is("stamps")) stamp(role);
  if (is("replaces")) replace_resource(cluster, role);
  if (is("replaces")) store_values(role, existed);
  CloseClusterGroup(role);
  CloseClusterNode(node);
  CloseCluster(cluster);
  puts("installed");
  return 0;
}
