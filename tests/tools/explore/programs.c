// The C programs of table_test.py. Each faulty form has one bug, at a line that is marked with its name.
//   table_programs monitor|installer|maintenance correct|faulty STYLE
#include <clusapi.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

static bool is_faulty;
static const char* style;
static bool is(const char* name) { return strcmp(style, name) == 0; }

// The time and the process differ in each run.
static void print(const char* status, const char* name, int value) {
  char text[256];
  const long long now = time(NULL);
  const int id = getpid();
  if (is("json"))
    snprintf(text, sizeof text, "{\"at\":%lld,\"pid\":%d,\"status\":\"%s\",\"%s\":%d}\n", now, id, status, name, value);
  else if (is("indented"))
    snprintf(text, sizeof text, "{\n  \"pid\": %d,\n  \"status\": \"%s\",\n  \"%s\": %d\n}\n", id, status, name, value);
  else if (is("csv"))
    snprintf(text, sizeof text, "at,pid,status,%s\n%lld,%d,%s,%d\n", name, now, id, status, value);
  else if (is("xml"))
    snprintf(text, sizeof text, "<result pid=\"%d\"><text>%s</text><%s>%d</%s></result>\n", id, status, name, value,
             name);
  else if (is("metrics"))
    snprintf(text, sizeof text, "scrape_success %d\n%s{cluster=\"C1\"} %d %lld000\n", value >= 0, name, value, now);
  else
    snprintf(text, sizeof text, "%s - %s=%d | pid=%d time=%ldus\r\n", status, name, value, id, (long)clock());
  for (const char* each = text; *each; ++each) {
    putchar(*each);
    if (is("utf16")) putchar(0);
  }
}

// Only the Nagios style has its alarm in the exit status.
static int monitor(void) {
  HCLUSTER cluster = OpenCluster(NULL);  // bug: monitor
  HNODE node = cluster ? OpenClusterNode(cluster, CLUSAPI_TEXT("N3")) : NULL;
  const CLUSTER_NODE_STATE state = node ? GetClusterNodeState(node) : ClusterNodeStateUnknown;
  if (state == ClusterNodeStateUnknown && !is("metrics")) fprintf(stderr, "error %u\n", (unsigned)GetLastError());
  if (node) CloseClusterNode(node);
  if (cluster) CloseCluster(cluster);
  if (state == ClusterNodeStateUnknown && !is_faulty) {
    print("UNKNOWN", "absent", -1);
    return is("nagios") ? 3 : 0;
  }
  const bool is_absent = state == ClusterNodePaused || state == ClusterNodeDown;
  print(is_absent ? "CRITICAL" : "OK", "absent", is_absent);
  return is_absent && is("nagios") ? 2 : 0;
}

static BOOL WINAPI count_problems(PVOID problems, CLUSTER_SETUP_PHASE phase, CLUSTER_SETUP_PHASE_TYPE type,
                                  CLUSTER_SETUP_PHASE_SEVERITY severity, DWORD percent, PCWSTR object, DWORD status) {
  (void)type, (void)percent, (void)object;
  if (severity == ClusterSetupPhaseInformational) return TRUE;
  fprintf(stderr, "warning: phase %d failed with %u\n", (int)phase, (unsigned)status);
  ++*(int*)problems;
  return TRUE;
}

static int installer(void) {
  PCWSTR nodes[] = {CLUSAPI_TEXT("L1"), CLUSAPI_TEXT("L2"), CLUSAPI_TEXT("L3")};
  CLUSTER_IP_ENTRY address = {CLUSAPI_TEXT("10.0.0.50"), 24};
  CREATE_CLUSTER_CONFIG config = {.dwVersion = CLUSAPI_VERSION,
                                  .lpszClusterName = CLUSAPI_TEXT("Lab"),
                                  .cNodes = 3,
                                  .ppszNodeNames = nodes,
                                  .cIpEntries = 1,
                                  .pIpEntries = &address,
                                  .managementPointType = CLUSTER_MGMT_POINT_TYPE_CNO};
  int problems = 0;
  HCLUSTER cluster = CreateCluster(&config, count_problems, &problems);  // bug: installer
  if (!cluster) return 1;
  CloseCluster(cluster);
  if (problems != 0 && !is_faulty) return 2;
  print("OK", "nodes", 3);
  return 0;
}

static int maintenance(void) {
  HCLUSTER cluster = OpenCluster(NULL);
  HNODE node = cluster ? OpenClusterNode(cluster, CLUSAPI_TEXT("N2")) : NULL;
  bool is_done = node && PauseClusterNode(node) == ERROR_SUCCESS;
  if (node && ResumeClusterNode(node) != ERROR_SUCCESS) {  // bug: maintenance
    fputs("error: cannot resume N2\n", stderr);
    is_done = is_done && is_faulty;
  }
  if (node) CloseClusterNode(node);
  if (cluster) CloseCluster(cluster);
  if (is_done) print("OK", "patched", 1);
  return !is_done;
}

int main(int argc, char** argv) {
  if (argc != 4) return 64;
  is_faulty = strcmp(argv[2], "faulty") == 0;
  style = argv[3];
  if (strcmp(argv[1], "monitor") == 0) return monitor();
  return strcmp(argv[1], "installer") == 0 ? installer() : maintenance();
}
