/* A user's test in C11, with nothing but the public headers and the library. Its state folders are below the current one. */
#if !defined(_WIN32)
#define _POSIX_C_SOURCE 200809L
#endif
#include <clusapi.h>
#include <clusapi/testing.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#if defined(_WIN32)
#include <objbase.h>
#define WIDE(text) L##text
#define SET_VARIABLE(name, value) SetEnvironmentVariableA(name, value)
#else
#define WIDE(text) u##text
#define SET_VARIABLE(name, value) setenv(name, value, 1)
#endif

static int failures, observed;
static HCLUSTEST session;
static const char* reply;

static void check_at(int line, int holds, const char* condition) {
  if (holds) return;
  printf("line %d: %s; last reply: %s\n", line, condition, reply ? reply : "none");
  ++failures;
}
#define CHECK(condition) check_at(__LINE__, (condition) ? 1 : 0, #condition)

static DWORD ask(const char* operation, const char* arguments) {
  return ClusapiTestRequest(session, "C1", operation, arguments, &reply);
}

static int tells(const char* operation, const char* arguments, const char* part) {
  return ask(operation, arguments) == ERROR_SUCCESS && strstr(reply, part) != NULL;
}

static int cause_has(const char* part) {
  WCHAR wide[1001];
  char text[1001];
  DWORD length = 1001;
  if (ClusapiGetErrorCause(wide, &length) != ERROR_SUCCESS) return 0;
  for (DWORD i = 0; i <= length; ++i) text[i] = (char)wide[i];
  return strstr(text, part) != NULL;
}

static int is_refused(const char* operation, const char* arguments, const char* cause) {
  return ask(operation, arguments) == ERROR_INVALID_PARAMETER && reply == NULL && cause_has(cause);
}

static void WINAPI observe(const char* function) {
  (void)function;
  ++observed;
}

static HCLUSTER create(void) {
  PCWSTR nodes[] = {WIDE("N1"), WIDE("N2"), WIDE("N3")};
  CREATE_CLUSTER_CONFIG config = {
      .dwVersion = 0x600, .lpszClusterName = WIDE("C1"), .cNodes = 3, .ppszNodeNames = nodes};
  return CreateCluster(&config, NULL, NULL);
}

static void a_session_needs_a_version_that_the_library_has_and_no_cluster(void) {
  CHECK(ClusapiTestOpen(CLUSAPI_TEST_VERSION + 1, NULL, NULL, &session) == ERROR_NOT_SUPPORTED && !session);
  CHECK(ClusapiTestOpen(0, NULL, NULL, &session) == ERROR_NOT_SUPPORTED);
  CHECK(ClusapiTestOpen(1, NULL, NULL, NULL) == ERROR_INVALID_PARAMETER);
  CHECK(ClusapiTestOpen(1, NULL, NULL, &session) == ERROR_SUCCESS);
  CHECK(tells("cluster list", NULL, "[]"));
  CHECK(ask("cluster show", NULL) == RPC_S_SERVER_UNAVAILABLE);
}

static void a_fault_of_a_create_is_there_before_its_cluster(void) {
  CHECK(tells("fault add",
              "{\"kind\":\"call\",\"name\":\"create\",\"phase\":\"FormingCluster\",\"error\":5,\"times\":1}",
              "{\"number\":1}"));
  CHECK(tells("fault list", "", "phase FormingCluster of create fails with ERROR_ACCESS_DENIED (5)"));
  CHECK(!create() && GetLastError() == ERROR_ACCESS_DENIED);
}

static void wrong_requests_are_refused_with_their_cause(HCLUSTER cluster) {
  static char deep[200001];
  memset(deep, '[', sizeof deep - 1);
  CHECK(ClusapiTestRequest((HCLUSTEST)cluster, NULL, "cluster list", NULL, NULL) == ERROR_INVALID_HANDLE);
  CHECK(ask("node dwon", NULL) == ERROR_INVALID_FUNCTION && cause_has("Did you mean \"node down\"?"));
  CHECK(is_refused(NULL, NULL, "operation is missing"));
  CHECK(is_refused("node down", "{\"node\":", "JSON object"));
  CHECK(is_refused("node down", deep, "JSON object"));
  CHECK(is_refused("node down", "{\"node\":null}", "\"node\" is missing"));
  CHECK(is_refused("node down", "{\"node\":1}", "must be a string"));
  CHECK(is_refused("node down", "{\"node\":\"N1\",\"gracefull\":true}", "Did you mean \"graceful\"?"));
  CHECK(is_refused("cluster show", "{\"with\":[\"roles\"]}", "no list \"roles\""));
  CHECK(is_refused("fault add", "{\"kind\":\"disk\",\"name\":\"D\"}", "\"kind\" must be"));
  CHECK(is_refused("fault add", "{\"kind\":\"type\",\"name\":\"MSMQ\",\"at\":\"noon\"}", "\"at\" must be"));
  CHECK(is_refused("fault add", "{\"kind\":\"type\",\"name\":\"MSMQ\",\"times\":0}", "must not be 0"));
  CHECK(is_refused("fault add", "{\"kind\":\"type\",\"name\":\"MSMQ\",\"times\":-1}", "must be a number"));
  CHECK(is_refused("fault add", "{\"kind\":\"type\",\"name\":\"MSMQ\",\"error\":\"OOPS\"}", "not a known error"));
  CHECK(is_refused("fault clear", NULL, "either"));
  CHECK(is_refused("dll host", "{\"types\":[{\"type\":\"T\"}]}", "\"file\" is missing"));
  CHECK(ask("dll register", NULL) == ERROR_INVALID_STATE);
  CHECK(ask("node down", "{\"node\":\"N9\"}") == ERROR_CLUSTER_NODE_NOT_FOUND && cause_has("N9"));
  CHECK(tells("cluster list", NULL, "\"nodesUp\":3") && tells("fault list", NULL, "[]"));
}

static void a_node_goes_down_and_comes_back(HCLUSTER cluster) {
  HNODE node = OpenClusterNode(cluster, WIDE("N2"));
  CHECK(ask("node down", "{\"node\":\"N2\"}") == ERROR_SUCCESS && GetClusterNodeState(node) == ClusterNodeDown);
  CHECK(ask("node down", "{\"node\":\"N2\"}") == ERROR_CLUSTER_NODE_ALREADY_DOWN);
  CHECK(ask("node up", "{\"node\":\"n2\"}") == ERROR_SUCCESS && GetClusterNodeState(node) == ClusterNodeUp);
  CloseClusterNode(node);
}

static void reads_trigger_no_fault_and_are_not_observed(void) {
  CHECK(
      ask("fault add", "{\"kind\":\"function\",\"name\":\"OpenCluster\",\"error\":\"PROCESS_ABORTED\",\"times\":1}") ==
      ERROR_SUCCESS);
  CHECK(ask("fault clear", "{\"numbers\":[]}") == ERROR_SUCCESS);
  ClusapiObserveCalls(observe);
  CHECK(tells("cluster show", "{\"with\":[\"groups\"]}", "\"faultyFunctions\":[\"OpenCluster\"]"));
  CHECK(tells("fault list", NULL, "ERROR_PROCESS_ABORTED (1067), 1 more time") && observed == 0);
  CHECK(!OpenCluster(WIDE("C1")) && GetLastError() == 1067 && observed == 1);
  ClusapiObserveCalls(NULL);
  CHECK(tells("fault list", NULL, "[]"));
}

static void a_cleared_fault_is_restored_with_its_number_hits_and_place(void) {
  const char* const restore = "{\"function\":\"OpenCluster\",\"error\":5,\"number\":3,\"restore\":true}";
  CHECK(tells("fault add", "{\"function\":\"OpenCluster\",\"error\":5}", "{\"number\":3}"));
  CHECK(tells("fault add", "{\"function\":\"OpenCluster\",\"error\":70,\"number\":3}", "{\"number\":4}"));
  CHECK(!OpenCluster(WIDE("C1")) && is_refused("fault add", restore, "still stored"));
  CHECK(ask("fault clear", "{\"numbers\":[3]}") == ERROR_SUCCESS);
  CHECK(is_refused("fault add", "{\"type\":\"MSMQ\",\"number\":3,\"restore\":true}", "another fault"));
  CHECK(is_refused("fault add", "{\"type\":\"MSMQ\",\"number\":5,\"restore\":true}", "no fault has had"));
  CHECK(is_refused("fault add", "{\"type\":\"MSMQ\",\"restore\":true}", "needs the \"number\""));
  CHECK(tells("fault add", restore, "{\"number\":3}"));
  CHECK(!OpenCluster(WIDE("C1")) && GetLastError() == ERROR_ACCESS_DENIED);
  CHECK(tells("fault hits", "{\"number\":3}", "{\"hits\":2}"));
  CHECK(ask("fault clear", "{\"all\":true}") == ERROR_SUCCESS);
}

static void reads_need_no_quorum(void) {
  char before[64] = "";
  if (ask("store revision", NULL) == ERROR_SUCCESS) snprintf(before, sizeof before, "%s", reply);
  CHECK(tells("store revision", NULL, before));
  CHECK(ask("cluster discard", NULL) == ERROR_INVALID_STATE);
  CHECK(ask("quorum cut", NULL) == ERROR_SUCCESS && !OpenCluster(WIDE("C1")));
  CHECK(!tells("store revision", NULL, before));
  CHECK(tells("cluster show", "{\"with\":[\"groups\"]}", "Cluster Group") && strstr(reply, "\"quorum\":false"));
  CHECK(ask("quorum restore", NULL) == ERROR_SUCCESS && tells("cluster list", NULL, "\"quorum\":true"));
}

#define LAN(id, link) "{\"networks\":[{" id "\"name\":\"Lan\",\"subnet\":\"10.1.0.0/24\",\"interfaces\":[" link "]}]}"

static void networks_are_laid_out(HCLUSTER cluster) {
  HNETINTERFACE link;
  CHECK(is_refused("layout networks", "{\"networks\":[]}", "at least one"));
  CHECK(is_refused("layout networks", LAN("", "{\"node\":\"N1\",\"address\":\"10.2.0.1\"}"), "not a host address"));
  CHECK(is_refused("layout networks", LAN("", "{\"node\":\"N1\"},{\"node\":\"n1\"}"), "two interfaces"));
  CHECK(ask("layout networks", LAN("\"id\":\"none\",", "")) == ERROR_CLUSTER_NETWORK_NOT_FOUND);
  CHECK(ask("layout networks", LAN("", "{\"node\":\"N1\",\"adapter\":\"eth0\"},{\"node\":\"N2\"}")) == ERROR_SUCCESS);
  link = OpenClusterNetInterface(cluster, WIDE("N1 - eth0"));
  CHECK(link && CloseClusterNetInterface(link));
  CHECK(tells("cluster show", "{\"with\":[\"networks\"]}", "Lan") && !strstr(reply, "Cluster Network 1"));
}

static void a_copy_lives_apart_from_its_original(HCLUSTER cluster) {
  CHECK(ask("cluster copy", "{\"folder\":\"test_interface_copy\"}") == ERROR_SUCCESS);
  CHECK(ask("cluster copy", "{\"folder\":\"test_interface_state\"}") == ERROR_OBJECT_ALREADY_EXISTS);
  CHECK(DestroyCluster(cluster, NULL, NULL, TRUE) == ERROR_SUCCESS && CloseCluster(cluster));
  CHECK(ClusapiTestClose(session) == ERROR_SUCCESS);
  CHECK(ClusapiTestClose(session) == ERROR_INVALID_HANDLE);
  SET_VARIABLE("CLUSAPI_STATE_DIR", "test_interface_copy");
  CHECK(ClusapiTestOpen(1, NULL, NULL, &session) == ERROR_SUCCESS);
  CHECK(tells("cluster show", "{\"with\":[\"networks\"]}", "Lan"));
  CHECK(ClusapiTestClose(session) == ERROR_SUCCESS);
}

int main(void) {
  HCLUSTER cluster;
#if defined(_WIN32)
  CoInitializeEx(NULL, COINIT_MULTITHREADED);
#endif
  SET_VARIABLE("CLUSAPI_STATE_DIR", "test_interface_state");
  SET_VARIABLE("CLUSAPI_INSTANT", "1");
  a_session_needs_a_version_that_the_library_has_and_no_cluster();
  a_fault_of_a_create_is_there_before_its_cluster();
  cluster = create();
  CHECK(cluster);
  wrong_requests_are_refused_with_their_cause(cluster);
  a_node_goes_down_and_comes_back(cluster);
  reads_trigger_no_fault_and_are_not_observed();
  a_cleared_fault_is_restored_with_its_number_hits_and_place();
  reads_need_no_quorum();
  networks_are_laid_out(cluster);
  a_copy_lives_apart_from_its_original(cluster);
  return failures == 0 ? 0 : 1;
}
