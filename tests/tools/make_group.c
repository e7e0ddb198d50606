/* Makes a group in the cluster that there is, and brings it online where it belongs:
 *   make_group NAME NODE [FIRST_HOUR LAST_HOUR]
 *   make_group --witness NAME
 * Two resources, "NAME Disk" and "NAME App", which needs it. The group prefers the node and goes back there by itself: at
 * once, or between two hours of the day. The other way: a resource that becomes the quorum resource. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "text.h"

static void check(const char *what, DWORD error) {
  if (error == ERROR_SUCCESS) return;
  fprintf(stderr, "make_group: %s: error %lu\n", what, (unsigned long)error);
  exit(EXIT_FAILURE);
}

static void set_number(HGROUP group, const char *name, DWORD number) {
  HKEY key = GetClusterGroupKey(group, KEY_ALL_ACCESS);
  WCHAR *wide = to_utf16(name);
  if (!key) check("GetClusterGroupKey", GetLastError());
  check("ClusterRegSetValue", (DWORD)ClusterRegSetValue(key, wide, REG_DWORD, (const BYTE *)&number, sizeof number));
  free(wide);
  ClusterRegCloseKey(key);
}

static HRESOURCE make_resource(HGROUP group, const char *name, PCWSTR type) {
  WCHAR *wide = to_utf16(name);
  HRESOURCE resource = CreateClusterResource(group, wide, type, 0);
  if (!resource) check("CreateClusterResource", GetLastError());
  free(wide);
  return resource;
}

static void set_private(HRESOURCE resource, PCWSTR name, PCWSTR value, DWORD size) {
  HKEY key = GetClusterResourceKey(resource, KEY_READ), parameters;
  check("ClusterRegOpenKey", (DWORD)ClusterRegOpenKey(key, CLUSAPI_TEXT("Parameters"), KEY_ALL_ACCESS, &parameters));
  check("ClusterRegSetValue", (DWORD)ClusterRegSetValue(parameters, name, REG_SZ, (const BYTE *)value, size));
  ClusterRegCloseKey(parameters);
  ClusterRegCloseKey(key);
}
#define SET_PRIVATE(resource, name, value) set_private(resource, CLUSAPI_TEXT(name), CLUSAPI_TEXT(value), sizeof CLUSAPI_TEXT(value))

static HRESOURCE make_application(HGROUP group, const char *group_name, const char *what) {
  char *name = format_text("%s %s", group_name, what);
  HRESOURCE resource = make_resource(group, name, CLUSAPI_TEXT("Generic Application"));
  SET_PRIVATE(resource, "CommandLine", "app.exe");
  SET_PRIVATE(resource, "CurrentDirectory", ".");
  free(name);
  return resource;
}

static void make_witness(HCLUSTER cluster, const char *name) {
  HGROUP group = CreateClusterGroup(cluster, CLUSAPI_TEXT("Witness"));
  HRESOURCE witness;
  if (!group) check("CreateClusterGroup", GetLastError());
  witness = make_resource(group, name, CLUSAPI_TEXT("File Share Witness"));
  SET_PRIVATE(witness, "SharePath", "\\\\fs\\witness");
  check("OnlineClusterGroupEx", OnlineClusterGroupEx(group, NULL, CLUSAPI_GROUP_ONLINE_SYNCHRONOUS, NULL, 0));
  check("SetClusterQuorumResource", SetClusterQuorumResource(witness, NULL, CLUS_HYBRID_QUORUM));
  CloseClusterResource(witness);
  CloseClusterGroup(group);
}

static void make(HCLUSTER cluster, char **words, int count) {
  WCHAR *name = to_utf16(words[0]), *node_name = to_utf16(words[1]);
  HNODE node = OpenClusterNode(cluster, node_name);
  HGROUP group = CreateClusterGroup(cluster, name);
  HRESOURCE disk, app;
  if (!node || !group) check("OpenClusterNode, CreateClusterGroup", GetLastError());
  disk = make_application(group, words[0], "Disk");
  app = make_application(group, words[0], "App");
  check("AddClusterResourceDependency", AddClusterResourceDependency(app, disk));
  check("SetClusterGroupNodeList", SetClusterGroupNodeList(group, 1, &node));
  set_number(group, "AutoFailbackType", 1);
  if (count == 4) {
    set_number(group, "FailbackWindowStart", (DWORD)atoi(words[2]));
    set_number(group, "FailbackWindowEnd", (DWORD)atoi(words[3]));
  }
  check("OnlineClusterGroupEx", OnlineClusterGroupEx(group, node, CLUSAPI_GROUP_ONLINE_SYNCHRONOUS, NULL, 0));
  CloseClusterResource(app);
  CloseClusterResource(disk);
  CloseClusterGroup(group);
  CloseClusterNode(node);
  free(node_name);
  free(name);
}

int main(int argc, char **argv) {
  HCLUSTER cluster;
  text_begin(&argc, &argv);
  if (argc != 3 && argc != 5) return 64;
  cluster = OpenCluster(NULL);
  if (!cluster) check("OpenCluster", GetLastError());
  if (strcmp(argv[1], "--witness") == 0) make_witness(cluster, argv[2]);
  else make(cluster, argv + 1, argc - 1);
  CloseCluster(cluster);
  return EXIT_SUCCESS;
}
