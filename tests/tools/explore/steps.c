// The program of harm_test.py. It performs its steps without waiting, and exits with 1 at the first that fails.
//   table_steps {reboot NODE | off NODE | stop NODE | offline GROUP}...
#include <clusapi.h>
#include <clusapi/testing.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>

static bool take_offline(const char* name) {
  WCHAR wide[16] = {0};
  for (size_t i = 0; i < 15 && name[i]; ++i) wide[i] = (WCHAR)name[i];
  HCLUSTER cluster = OpenCluster(CLUSAPI_TEXT("C1"));
  HGROUP role = cluster ? OpenClusterGroup(cluster, wide) : NULL;
  const DWORD result = role ? OfflineClusterGroup(role) : ERROR_GROUP_NOT_FOUND;
  if (role) CloseClusterGroup(role);
  if (cluster) CloseCluster(cluster);
  return result == ERROR_SUCCESS || result == ERROR_IO_PENDING;
}

static bool take_down(HCLUSTEST session, const char* how, const char* node) {
  const bool stops = strcmp(how, "stop") == 0;
  char operation[32], arguments[64];
  snprintf(operation, sizeof operation, "computer %s", stops ? "service" : how);
  snprintf(arguments, sizeof arguments, "{\"name\": \"%s\", %s}", node,
           stops ? "\"running\": false" : "\"administrator\": true");
  return ClusapiTestRequest(session, "C1", operation, arguments, NULL) == ERROR_SUCCESS;
}

int main(int argc, char** argv) {
  HCLUSTEST session = NULL;
  if (ClusapiTestOpen(CLUSAPI_TEST_VERSION, NULL, NULL, &session) != ERROR_SUCCESS) return 64;
  bool goes_on = true;
  for (int i = 1; goes_on && i + 1 < argc; i += 2)
    goes_on = strcmp(argv[i], "offline") == 0 ? take_offline(argv[i + 1]) : take_down(session, argv[i], argv[i + 1]);
  ClusapiTestClose(session);
  return !goes_on;
}
