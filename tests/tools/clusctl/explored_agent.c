// A small agent for the tests of `clusctl explore`. Each of its bugs needs a disturbance to show.
//   explored_agent TASK [BUG]    does the task, correctly or with one bug
//   explored_agent TASK check    tells whether the task has left the cluster as its exit status promises
#ifdef _WIN32
#include <windows.h>
#else
#include <threads.h>
#endif

#include <clusapi.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

static const char* bug = "";
static bool has(const char* name) { return strcmp(bug, name) == 0; }

static void pause_briefly(void) {
#ifdef _WIN32
  Sleep(20);
#else
  thrd_sleep(&(struct timespec){.tv_nsec = 20000000}, NULL);
#endif
}

// ---- list: reads the properties of all groups -----------------------------------------------------------------------

static bool read_properties(HGROUP group) {
  DWORD *list = NULL, size = 0, result = ERROR_MORE_DATA;
  for (int tries = 0; result == ERROR_MORE_DATA; ++tries) {
    if (tries == 2 && has("asks-size-once")) abort();
    free(list);
    list = size != 0 ? malloc(size) : NULL;
    result = ClusterGroupControl(group, NULL, CLUSCTL_GROUP_GET_COMMON_PROPERTIES, NULL, 0, list, size, &size);
    if (result == ERROR_SUCCESS && !list) result = ERROR_MORE_DATA;
  }
  free(list);
  return result == ERROR_SUCCESS;
}

static bool read_group(HCLUSTER cluster, PCWSTR name) {
  HGROUP group = OpenClusterGroup(cluster, name);
  if (!group) {
    const bool is_gone = GetLastError() == ERROR_GROUP_NOT_FOUND;
    if (is_gone && has("trusts-list")) abort();
    return is_gone;
  }
  const bool is_read = read_properties(group);
  if (!is_read && has("leaks-on-error")) return false;
  if (!is_read && has("closes-twice")) CloseClusterGroup(group);
  CloseClusterGroup(group);
  return is_read;
}

static bool list_groups(HCLUSTER cluster) {
  HCLUSENUM list = ClusterOpenEnum(cluster, CLUSTER_ENUM_GROUP);
  if (!list) return false;
  bool is_read = true;
  for (DWORD index = 0; is_read; ++index) {
    WCHAR name[256];
    DWORD type = 0, cch = sizeof name / sizeof *name;
    if (ClusterEnum(list, index, &type, name, &cch) != ERROR_SUCCESS) break;
    is_read = read_group(cluster, name);
  }
  ClusterCloseEnum(list);
  return is_read;
}

// ---- online: starts the group Web -----------------------------------------------------------------------------------

static bool comes_online(HGROUP group) {
  for (;; pause_briefly()) {
    const CLUSTER_GROUP_STATE state = GetClusterGroupState(group, NULL, NULL);
    if (state == ClusterGroupOnline) return true;
    if (state != ClusterGroupPending && !has("waits-for-online-only")) return false;
  }
}

static bool start_web(HCLUSTER cluster) {
  HGROUP group = OpenClusterGroup(cluster, CLUSAPI_TEXT("Web"));
  if (!group) return false;
  const DWORD result = has("check") ? ERROR_SUCCESS : OnlineClusterGroup(group, NULL);
  bool is_online = result == ERROR_SUCCESS;
  if (result == ERROR_IO_PENDING) is_online = has("takes-pending-for-done") || comes_online(group);
  if (has("check")) is_online = GetClusterGroupState(group, NULL, NULL) == ClusterGroupOnline;
  CloseClusterGroup(group);
  return is_online;
}

// ---- move: sends the group Db to N2 ---------------------------------------------------------------------------------

static bool move_db(HCLUSTER cluster) {
  HGROUP group = OpenClusterGroup(cluster, CLUSAPI_TEXT("Db"));
  HNODE node = group ? OpenClusterNode(cluster, CLUSAPI_TEXT("N2")) : NULL;
  DWORD result = node ? MoveClusterGroup(group, node) : ERROR_NOT_FOUND;
  for (; result == ERROR_HOST_NODE_NOT_AVAILABLE && has("retries-for-ever"); pause_briefly())
    result = MoveClusterGroup(group, node);
  if (node) CloseClusterNode(node);
  if (group) CloseClusterGroup(group);
  return result == ERROR_SUCCESS || result == ERROR_IO_PENDING;
}

// ---- pause: pauses N1 for a moment, and never leaves it paused ------------------------------------------------------

static void resume(HNODE node) {
  for (int tries = 1; ResumeClusterNode(node) == RPC_S_SERVER_UNAVAILABLE; ++tries, pause_briefly())
    if (tries == 2 && has("gives-up-early")) return;
}

static bool service_node(HCLUSTER cluster) {
  HNODE node = OpenClusterNode(cluster, CLUSAPI_TEXT("N1"));
  if (!node) return false;
  const bool is_done =
      has("check") ? GetClusterNodeState(node) != ClusterNodePaused : PauseClusterNode(node) == ERROR_SUCCESS;
  if (!has("check") && (is_done || !has("takes-error-for-no-effect"))) resume(node);
  CloseClusterNode(node);
  return is_done;
}

// ---- create: forms the cluster Lab, with all its nodes up -----------------------------------------------------------

static bool is_up(HCLUSTER cluster, PCWSTR name) {
  HNODE node = OpenClusterNode(cluster, name);
  if (!node) return false;
  const bool up = GetClusterNodeState(node) == ClusterNodeUp;
  CloseClusterNode(node);
  return up;
}

static bool create_lab(void) {
  PCWSTR nodes[] = {CLUSAPI_TEXT("L1"), CLUSAPI_TEXT("L2"), CLUSAPI_TEXT("L3")};
  CREATE_CLUSTER_CONFIG config = {.dwVersion = CLUSAPI_VERSION,
                                  .lpszClusterName = CLUSAPI_TEXT("Lab"),
                                  .cNodes = 3,
                                  .ppszNodeNames = nodes,
                                  .managementPointType = CLUSTER_MGMT_POINT_TYPE_CNO};
  HCLUSTER cluster = has("check") ? OpenCluster(config.lpszClusterName) : CreateCluster(&config, NULL, NULL);
  if (!cluster) return false;
  bool is_complete = true;
  for (DWORD i = 0; i < config.cNodes && !has("trusts-creation"); ++i) is_complete &= is_up(cluster, nodes[i]);
  CloseCluster(cluster);
  return is_complete;
}

static bool perform(const char* task) {
  if (strcmp(task, "create") == 0) return create_lab();
  HCLUSTER cluster = OpenCluster(NULL);
  if (!cluster) return false;
  bool is_done = false;
  if (strcmp(task, "list") == 0) is_done = has("check") || list_groups(cluster);
  if (strcmp(task, "online") == 0) is_done = start_web(cluster);
  if (strcmp(task, "move") == 0) is_done = has("check") || move_db(cluster);
  if (strcmp(task, "pause") == 0) is_done = service_node(cluster);
  CloseCluster(cluster);
  return is_done;
}

int main(int argc, char** argv) {
  if (argc < 2) return EXIT_FAILURE;
  if (argc > 2) bug = argv[2];
  const char* const status = getenv("CLUSCTL_EXIT_STATUS");
  const bool promises_nothing = status && strcmp(status, "0") != 0 && strcmp(argv[1], "pause") != 0;
  return (has("check") && promises_nothing) || perform(argv[1]) ? EXIT_SUCCESS : EXIT_FAILURE;
}
