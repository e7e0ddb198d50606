// Makes the calls whose trace trace_test.py reads, and prints the last error after some of them.
#include <cstdio>

#include "clusapi.h"

namespace {

const WCHAR kSecret[] = CLUSAPI_TEXT("hunter2-hunter2");

void print_last_error() { std::printf("%lu\n", static_cast<unsigned long>(GetLastError())); }

void WINAPI print_name(const char* function) { std::printf("%s\n", function); }

int observe() {
  CloseCluster(nullptr);  // the library has found out whether there is a trace
  ClusapiObserveCalls(print_name);
  OpenCluster(CLUSAPI_TEXT("C1"));  // which calls another export
  ClusapiObserveCalls(nullptr);
  CloseCluster(nullptr);
  return 0;
}

BOOL WINAPI ask_once(PVOID asked, CLUSTER_SETUP_PHASE, CLUSTER_SETUP_PHASE_TYPE, CLUSTER_SETUP_PHASE_SEVERITY, DWORD,
                     PCWSTR, DWORD) {
  DWORD state = 0;
  if ((*static_cast<int*>(asked))++ == 0) GetNodeClusterState(CLUSAPI_TEXT("N1"), &state);
  return TRUE;
}

HCLUSTER create() {
  PCWSTR nodes[] = {CLUSAPI_TEXT("N1"), CLUSAPI_TEXT("N2")};
  CREATE_CLUSTER_CONFIG config{};
  config.dwVersion = CLUSAPI_VERSION_SERVER2008;
  config.lpszClusterName = CLUSAPI_TEXT("C1");
  config.cNodes = 2;
  config.ppszNodeNames = nodes;
  int asked = 0;
  return CreateCluster(&config, ask_once, &asked);
}

void set_password(HRESOURCE resource) {
  struct {
    DWORD count = 1, name_syntax = CLUSPROP_SYNTAX_NAME, name_bytes = 18;
    WCHAR name[10] = CLUSAPI_TEXT("Password");
    DWORD syntax = CLUSPROP_SYNTAX_LIST_VALUE_SZ, bytes = sizeof kSecret;
    WCHAR value[16] = CLUSAPI_TEXT("hunter2-hunter2");
    DWORD end = 0;
  } list;
  ClusterResourceControl(resource, nullptr, CLUSCTL_RESOURCE_SET_PRIVATE_PROPERTIES, &list, sizeof list, nullptr, 0,
                         nullptr);
}

void use_registry(HCLUSTER cluster) {
  HKEY root = GetClusterKey(cluster, KEY_ALL_ACCESS), mine = nullptr;
  ClusterRegCreateKey(root, CLUSAPI_TEXT("Mine"), 0, KEY_ALL_ACCESS, nullptr, &mine, nullptr);
  ClusterRegSetValue(mine, CLUSAPI_TEXT("V"), REG_SZ, reinterpret_cast<const BYTE*>(kSecret), sizeof kSecret);
  BYTE data[64];
  DWORD bytes = sizeof data;
  ClusterRegQueryValue(mine, CLUSAPI_TEXT("V"), nullptr, data, &bytes);
  ClusterRegCloseKey(root);
}

// The functions refuse these without following the pointers.
void create_with_wild_pointers() {
  CREATE_CLUSTER_CONFIG config{};
  config.lpszClusterName = reinterpret_cast<PCWSTR>(8);
  CreateClusterCNOless(&config, nullptr, nullptr);
  config = {};
  config.dwVersion = CLUSAPI_VERSION_SERVER2008;
  config.lpszClusterName = CLUSAPI_TEXT("C2");
  config.fEmptyCluster = TRUE;
  config.cNodes = 1;
  config.ppszNodeNames = reinterpret_cast<PCWSTR*>(8);
  CreateClusterCNOless(&config, nullptr, nullptr);
}

void list_groups(HCLUSTER cluster) {
  const WCHAR names[] = CLUSAPI_TEXT("Priority\0Description\0");
  HGROUPENUMEX groups = ClusterGroupOpenEnumEx(cluster, names, sizeof names, names, 0, 0);
  CLUSTER_GROUP_ENUM_ITEM room[64];
  DWORD bytes = sizeof room;
  ClusterGroupEnumEx(groups, 0, room, &bytes);
  ClusterGroupCloseEnumEx(groups);
}

void hear_of_a_deleted_group(HCLUSTER cluster) {
  NOTIFY_FILTER_AND_TYPE filter{CLUSTER_OBJECT_TYPE_GROUP, CLUSTER_CHANGE_GROUP_DELETED_V2}, heard{};
  HCHANGE port = CreateClusterNotifyPortV2(static_cast<HCHANGE>(INVALID_HANDLE_VALUE), cluster, &filter, 1, 7);
  HGROUP group = CreateClusterGroup(cluster, CLUSAPI_TEXT("New"));
  DeleteClusterGroup(group);
  DWORD_PTR key = 0;
  WCHAR name[64];
  DWORD length = 64;
  GetClusterNotifyV2(port, &key, &heard, nullptr, nullptr, nullptr, nullptr, nullptr, nullptr, name, &length, nullptr,
                     nullptr, 60'000);
  CloseClusterNotifyPort(port);
  CloseClusterGroup(group);
}

}  // namespace

int main(int argc, char**) {
  if (argc > 1) return observe();
  HCLUSTER cluster = create();
  if (!cluster) return 1;
  HGROUP group = CreateClusterGroup(cluster, CLUSAPI_TEXT("Web"));
  WCHAR name[64];
  DWORD length = 64;
  GetClusterGroupState(group, name, &length);
  length = 1;
  GetClusterInformation(cluster, name, &length, nullptr);
  HRESOURCE resource = CreateClusterResource(group, CLUSAPI_TEXT("App"), CLUSAPI_TEXT("Generic Application"), 0);
  set_password(resource);
  use_registry(cluster);
  SetClusterServiceAccountPassword(CLUSAPI_TEXT("C1"), kSecret, 0, nullptr, &length);

  OpenClusterGroup(cluster, CLUSAPI_TEXT("no \"such\" group\\"));
  print_last_error();
  const WCHAR hostile[] = {'a', '\n', 0x1B, 0xD800, 0};
  OpenClusterResource(cluster, hostile);
  HCLUSENUM nodes = ClusterOpenEnum(cluster, CLUSTER_ENUM_NODE);
  ClusterGetEnumCount(nodes);
  ClusterCloseEnum(nodes);
  BackupClusterDatabase(cluster, CLUSAPI_TEXT("x"));
  SetLastError(78);
  CloseClusterGroup(group);
  print_last_error();
  CloseClusterGroup(group);
  print_last_error();
  CloseClusterNode(reinterpret_cast<HNODE>(name));
  create_with_wild_pointers();
  list_groups(cluster);
  hear_of_a_deleted_group(cluster);
  CloseCluster(cluster);
  return 0;
}
