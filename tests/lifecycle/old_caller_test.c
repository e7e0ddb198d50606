/* A program as it was written for Windows Server 2003: compiled with the header of the toolchain, linked against the
 * toolchain's own import library, it finds our library because that lies beside it. What that header does not know,
 * CreateCluster, it looks up by name and calls with the oldest form of the structure.
 *   old_caller_test STATE_FOLDER     Returns 0 when all went as its author expects; otherwise it prints what did not. */
#undef _WIN32_WINNT
#define _WIN32_WINNT 0x0502   /* at any later one the toolchain's header does not compile */
#include <windows.h>

#include <clusapi.h>
#include <stdio.h>
#include <wchar.h>

#include "measure.h"

static int failures;

#define CHECK(condition)                                                                                      \
  do {                                                                                                        \
    if (!(condition)) {                                                                                       \
      printf("line %d: %s (last error %lu)\n", __LINE__, #condition, (unsigned long)GetLastError());          \
      ++failures;                                                                                             \
    }                                                                                                         \
  } while (0)

typedef struct OldEntry {
  PCWSTR address;
  DWORD prefix;
} OldEntry;
typedef struct OldConfig {
  DWORD version;
  PCWSTR name;
  DWORD node_count;
  PCWSTR *nodes;
  DWORD entry_count;
  OldEntry *entries;
  BOOLEAN empty;
} OldConfig;
typedef BOOL(WINAPI *OldProgress)(PVOID argument, int phase, int type, int severity, DWORD percent, PCWSTR object,
                                  DWORD status);
typedef HCLUSTER(WINAPI *OldCreate)(OldConfig *config, OldProgress progress, PVOID argument);

static BOOL WINAPI count_calls(PVOID argument, int phase, int type, int severity, DWORD percent, PCWSTR object,
                               DWORD status) {
  (void)phase, (void)type, (void)severity, (void)object, (void)status;
  ++*(int *)argument;
  return percent <= 100;
}

static void create(void) {
  PCWSTR nodes[] = {L"OldN1", L"OldN2"};
  OldEntry entry = {L"192.0.2.20", 24};
  OldConfig config = {0x600, L"Old", 2, nodes, 1, &entry, FALSE};
  int calls = 0;
  OldCreate function = (OldCreate)(void (*)(void))GetProcAddress(GetModuleHandleW(L"clusapi.dll"), "CreateCluster");
  HCLUSTER cluster = function ? function(&config, count_calls, &calls) : NULL;
  CHECK(cluster != NULL);
  CHECK(calls > 0);
  if (cluster) CloseCluster(cluster);
}

static void look_round(HCLUSTER cluster) {
  HCLUSENUM list = ClusterOpenEnum(cluster, CLUSTER_ENUM_NODE | CLUSTER_ENUM_GROUP);
  WCHAR name[64];
  DWORD index, type, size, nodes = 0, groups = 0;
  CHECK(list != NULL);
  for (index = 0; size = 64, ClusterEnum(list, index, &type, name, &size) == ERROR_SUCCESS; ++index) {
    if (type == CLUSTER_ENUM_NODE) {
      HNODE node = OpenClusterNode(cluster, name);
      CHECK(GetClusterNodeState(node) == ClusterNodeUp);
      CHECK(CloseClusterNode(node));
      ++nodes;
    } else {
      ++groups;
    }
  }
  CHECK(nodes == 2 && groups == 2);
  CHECK(ClusterCloseEnum(list) == ERROR_SUCCESS);
}

static void run_a_group(HCLUSTER cluster) {
  HCHANGE port = CreateClusterNotifyPort((HCHANGE)INVALID_HANDLE_VALUE, cluster, CLUSTER_CHANGE_RESOURCE_STATE, 17);
  HGROUP group = CreateClusterGroup(cluster, L"Old group");
  HRESOURCE resource = CreateClusterResource(group, L"Old service", L"File Server", 0);
  WCHAR name[64];
  DWORD_PTR key = 0;
  DWORD filter = 0, size = 64, online = OnlineClusterGroup(group, NULL);
  CHECK(port && group && resource);
  CHECK(online == ERROR_IO_PENDING || online == ERROR_SUCCESS);
  do {
    size = 64;
    if (GetClusterNotify(port, &key, &filter, name, &size, 10000) != ERROR_SUCCESS) break;
  } while (GetClusterResourceState(resource, NULL, NULL, NULL, NULL) != ClusterResourceOnline);
  CHECK(key == 17 && filter == CLUSTER_CHANGE_RESOURCE_STATE && wcscmp(name, L"Old service") == 0);
  CHECK(CloseClusterResource(resource) && CloseClusterGroup(group) && CloseClusterNotifyPort(port));
}

static void write_a_value(HCLUSTER cluster) {
  HKEY root = GetClusterKey(cluster, KEY_ALL_ACCESS), key = NULL;
  DWORD number = 42, read = 0, size = sizeof read, type = 0, disposition = 0;
  CHECK(ClusterRegCreateKey(root, L"Old program", 0, KEY_ALL_ACCESS, NULL, &key, &disposition) == ERROR_SUCCESS);
  CHECK(ClusterRegSetValue(key, L"Number", REG_DWORD, (const BYTE *)&number, sizeof number) == ERROR_SUCCESS);
  CHECK(ClusterRegQueryValue(key, L"number", &type, (LPBYTE)&read, &size) == ERROR_SUCCESS);
  CHECK(type == REG_DWORD && read == 42 && size == sizeof read);
  CHECK(ClusterRegCloseKey(key) == ERROR_SUCCESS && ClusterRegCloseKey(root) == ERROR_SUCCESS);
}

int main(int argc, char **argv) {
  HCLUSTER cluster;
  CLUSTERVERSIONINFO version = {0};
  WCHAR name[64];
  DWORD size = 64, state = 0;
  if (argc != 2) return 2;
  version.dwVersionInfoSize = sizeof version;
  remove_folder(argv[1]);
  set_variable("CLUSAPI_STATE_DIR", argv[1]);
  create();
  CHECK(GetNodeClusterState(L"OldN1", &state) == ERROR_SUCCESS && state == ClusterStateRunning);
  cluster = OpenCluster(L"Old");
  CHECK(cluster != NULL);
  CHECK(GetClusterInformation(cluster, name, &size, &version) == ERROR_SUCCESS && wcscmp(name, L"Old") == 0);
  look_round(cluster);
  run_a_group(cluster);
  write_a_value(cluster);
  CHECK(CloseCluster(cluster));
  remove_folder(argv[1]);
  return failures != 0;
}
