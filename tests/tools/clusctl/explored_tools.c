// Four kinds of program for the tests of `clusctl explore`.
//   explored_tools monitor|maintain|install|listen [BUG]
//   explored_tools run COMMAND    ignores how the command ends, like a careless test runner
#ifdef _WIN32
#include <windows.h>
#else
#include <threads.h>
#endif

#include <clusapi.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

static const char* bug = "";
static bool has(const char* name) { return strcmp(bug, name) == 0; }

static void pause_briefly(void) {
#ifdef _WIN32
  Sleep(50);
#else
  thrd_sleep(&(struct timespec){.tv_nsec = 50000000}, NULL);
#endif
}

// Always exits with 0, and tells a state or an error.
static int monitor(void) {
  printf("Report of %lld\n", (long long)time(NULL));
  HCLUSTER cluster = OpenCluster(NULL);
  if (!cluster && has("writes-null")) *(volatile char*)cluster = 0;
  if (!cluster && has("aborts")) abort();
  while (!cluster && has("spins")) cluster = OpenCluster(NULL);
  HNODE node = cluster ? OpenClusterNode(cluster, CLUSAPI_TEXT("N3")) : NULL;
  const CLUSTER_NODE_STATE state = node || has("passes-null") ? GetClusterNodeState(node) : ClusterNodeStateUnknown;
  if (state != ClusterNodeStateUnknown)
    puts(state == ClusterNodeUp ? "N3 is up" : "N3 is down");
  else if (!has("keeps-silent"))
    printf("No answer: %u\n", (unsigned)GetLastError());
  if (node) CloseClusterNode(node);
  if (cluster) CloseCluster(cluster);
  return 0;
}

static bool leaves_first_node(HGROUP group) {
  for (int looks = 0; looks < 60 || has("trusts-drain"); ++looks, pause_briefly()) {
    WCHAR owner[16];
    DWORD cch = 16;
    if (GetClusterGroupState(group, owner, &cch) == ClusterGroupOnline && owner[1] != '1') return true;
  }
  return false;
}

static bool resume_node(HNODE node) {
  for (int tries = 1;; ++tries, pause_briefly()) {
    const DWORD result = ResumeClusterNode(node);
    if (result == RPC_S_SERVER_UNAVAILABLE && !has("ignores-resume")) continue;
    printf("Attempts: %d\n", tries);
    return result == ERROR_SUCCESS || has("ignores-resume");
  }
}

static int maintain(void) {
  HCLUSTER cluster = OpenCluster(NULL);
  if (!cluster) return 1;
  HNODE node = OpenClusterNode(cluster, CLUSAPI_TEXT("N1"));
  HGROUP group = node ? OpenClusterGroup(cluster, CLUSAPI_TEXT("Db")) : NULL;
  bool is_done = false;
  if (group) {
    const DWORD result = PauseClusterNodeEx(node, TRUE, CLUSAPI_NODE_PAUSE_REMAIN_ON_PAUSED_NODE_ON_MOVE_ERROR, NULL);
    is_done = (result == ERROR_SUCCESS || result == ERROR_IO_PENDING) && leaves_first_node(group);
    is_done = resume_node(node) && is_done;
    CloseClusterGroup(group);
  }
  if (node) CloseClusterNode(node);
  CloseCluster(cluster);
  return !is_done;
}

// After a failure it looks whether the object exists nevertheless.
static int install(void) {
  PCWSTR nodes[] = {CLUSAPI_TEXT("L1"), CLUSAPI_TEXT("L2"), CLUSAPI_TEXT("L3")};
  CREATE_CLUSTER_CONFIG config = {
      .dwVersion = CLUSAPI_VERSION, .lpszClusterName = CLUSAPI_TEXT("Lab"), .cNodes = 3, .ppszNodeNames = nodes};
  HCLUSTER cluster = CreateCluster(&config, NULL, NULL);
  if (!cluster) cluster = OpenCluster(config.lpszClusterName);
  if (!cluster) return 1;
  HNODE last = OpenClusterNode(cluster, nodes[2]);
  const bool is_complete = last && GetClusterNodeState(last) == ClusterNodeUp;
  if (last) CloseClusterNode(last);
  HGROUP group = CreateClusterGroup(cluster, CLUSAPI_TEXT("App"));
  puts(group ? "App is new" : "App may exist");
  if (!group) group = OpenClusterGroup(cluster, CLUSAPI_TEXT("App"));
  HKEY key = group ? GetClusterGroupKey(group, KEY_ALL_ACCESS) : NULL;
  const DWORD port = 80;
  const bool is_done = key && (ClusterRegSetValue(key, CLUSAPI_TEXT("Port"), REG_DWORD, (const BYTE*)&port,
                                                  sizeof port) == ERROR_SUCCESS ||
                               has("ignores-setting"));
  if (key) ClusterRegCloseKey(key);
  if (group) CloseClusterGroup(group);
  CloseCluster(cluster);
  return !is_done || !is_complete;
}

static void print_new_groups(HCHANGE port) {
  for (;;) {
    WCHAR name[64];
    DWORD_PTR key = 0;
    DWORD type = 0, cch = 64;
    const DWORD result = GetClusterNotify(port, &key, &type, name, &cch, 60000);
    if (result == WAIT_TIMEOUT) continue;
    if (result != ERROR_SUCCESS) return;
    for (DWORD i = 0; i < cch; ++i) putchar(name[i]);
    putchar('\n');
    fflush(stdout);
  }
}

static void listen_for_groups(void) {
  for (;; pause_briefly()) {
    HCLUSTER cluster = OpenCluster(NULL);
    if (!cluster) continue;
    HCHANGE port = CreateClusterNotifyPort((HCHANGE)INVALID_HANDLE_VALUE, cluster, CLUSTER_CHANGE_GROUP_ADDED, 0);
    if (port) {
      print_new_groups(port);
      while (has("stays-deaf")) pause_briefly();
      CloseClusterNotifyPort(port);
    }
    CloseCluster(cluster);
  }
}

int main(int argc, char** argv) {
  if (argc < 2) return 1;
  if (argc > 2) bug = argv[2];
  if (strcmp(argv[1], "run") == 0) return system(bug) == -1;
  if (strcmp(argv[1], "listen") == 0) listen_for_groups();
  return strcmp(argv[1], "monitor") == 0 ? monitor() : strcmp(argv[1], "maintain") == 0 ? maintain() : install();
}
