// The patch program of table_test.py. Each bug shows after a disturbance at the line that is marked with its name.
//   table_patch none|retire|BUG
#include <clusapi.h>
#include <clusapi/testing.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

static const char* bug;
static HCLUSTEST session;  // does what a script does by remote commands

static bool has(const char* name) { return strcmp(bug, name) == 0; }
static bool has_begun(DWORD result) { return result == ERROR_SUCCESS || result == ERROR_IO_PENDING; }

static bool replies(const char* operation, const char* arguments, const char* text) {
  const char* reply = NULL;
  return ClusapiTestRequest(session, "C1", operation, arguments, &reply) == ERROR_SUCCESS && strstr(reply, text);
}

static bool drain(HNODE node, HGROUP role, int number) {
  const DWORD flags = CLUSAPI_NODE_PAUSE_REMAIN_ON_PAUSED_NODE_ON_MOVE_ERROR;
  if (!has_begun(PauseClusterNodeEx(node, TRUE, flags, NULL))) {  // bug: drain, bug: offline
    if (!has("offline") || !has_begun(OfflineClusterGroup(role)) || !has_begun(OnlineClusterGroup(role, NULL)) ||
        !has_begun(PauseClusterNodeEx(node, TRUE, flags, NULL)))
      return false;
  }
  WCHAR owner[16];
  DWORD length = 16;
  return GetClusterGroupState(role, owner, &length) == ClusterGroupOnline && (owner[1] != '0' + number || has("drain"));
}

static bool reboot_and_resume(HNODE node, int number) {
  char name[32], command[64];
  snprintf(name, sizeof name, "{\"name\": \"N%d\"}", number);
  snprintf(command, sizeof command, "{\"name\": \"N%d\", \"administrator\": true}", number);
  const DWORD error = ClusapiTestRequest(session, "C1", "computer reboot", command, NULL);  // bug: reboot
  if (error != ERROR_SUCCESS && !has("omitted")) return false;
  if (!replies("computer status", name, "\"power\":\"On\"")) return has("boot");
  if (!replies("computer status", name, "\"service\":\"Running\"")) return has("service");
  if (!replies("volume paths", NULL, "\"lostOn\":[]") && !has("path")) return false;
  if (ResumeClusterNode(node) == ERROR_SUCCESS) return true;  // bug: twice
  return has("twice") && replies("computer reboot", command, "") && ResumeClusterNode(node) == ERROR_SUCCESS;
}

// Shuts N1 down, and waits until explore has ended its disturbance.
static bool retire(void) {
  if (!replies("computer off", "{\"name\": \"N1\", \"administrator\": true}", "")) return false;
  while (replies("fault list", NULL, "Boot")) sleep(1);
  sleep(2);
  return true;
}

int main(int argc, char** argv) {
  if (argc != 2 || ClusapiTestOpen(CLUSAPI_TEST_VERSION, NULL, NULL, &session) != ERROR_SUCCESS) return 64;
  bug = argv[1];
  if (has("retire")) return !retire();
  HCLUSTER cluster = OpenCluster(CLUSAPI_TEXT("C1"));
  HGROUP role = cluster ? OpenClusterGroup(cluster, CLUSAPI_TEXT("Web")) : NULL;
  bool goes_on = role != NULL;
  for (int number = 1; goes_on && number <= 2; ++number) {
    HNODE node = OpenClusterNode(cluster, number == 1 ? CLUSAPI_TEXT("N1") : CLUSAPI_TEXT("N2"));
    goes_on = node && drain(node, role, number) && reboot_and_resume(node, number);
    if (node) CloseClusterNode(node);
  }
  if (role) CloseClusterGroup(role);
  if (cluster) CloseCluster(cluster);
  ClusapiTestClose(session);
  return !goes_on;
}
