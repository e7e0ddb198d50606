/* Functions that are not implemented fail in the way of their kind and say so in the last error. */
#include <stdio.h>

#include "clusapi.h"

static int failures;

static void expect(int holds, const char *sentence) {
  if (holds) return;
  printf("FAILED: %s (last error %lu)\n", sentence, (unsigned long)GetLastError());
  ++failures;
}

/* The call is made between setting and reading the last error. */
#define EXPECT_REFUSED(call)                                                                        \
  do {                                                                                              \
    SetLastError(ERROR_SUCCESS);                                                                    \
    expect((call) && GetLastError() == ERROR_CALL_NOT_IMPLEMENTED, #call " with last error 120");   \
  } while (0)

#if defined(_WIN32)
LONG WINAPI ClusterRegCreateKeyForceSync(HKEY, LPCWSTR, void *, void *); /* as many parameters as Microsoft's */
#endif

int main(void) {
  static const WCHAR name[] = {'n', 0};
  DWORD size = 0;

  EXPECT_REFUSED(ClusterNodeReplacement(NULL, name, name) == ERROR_CALL_NOT_IMPLEMENTED);
  EXPECT_REFUSED(AddClusterStorageNode(NULL, name, NULL, NULL, NULL, NULL) == ERROR_CALL_NOT_IMPLEMENTED);
  EXPECT_REFUSED(RemoveClusterStorageNode(NULL, name, 0, 0) == ERROR_CALL_NOT_IMPLEMENTED);

#if defined(_WIN32)
  static HKEY key;
  EXPECT_REFUSED(ClusterRegCreateKeyForceSync(NULL, name, &key, &size) == ERROR_CALL_NOT_IMPLEMENTED);
  EXPECT_REFUSED(ClusterRegCreateKeyForceSync(NULL, name, NULL, &key) == ERROR_CALL_NOT_IMPLEMENTED);
#endif

  /* By contract, for ever. */
  EXPECT_REFUSED(BackupClusterDatabase(NULL, name) == ERROR_CALL_NOT_IMPLEMENTED);
  EXPECT_REFUSED(RestoreClusterDatabase(name, FALSE, NULL) == ERROR_CALL_NOT_IMPLEMENTED);
  EXPECT_REFUSED(SetClusterNetworkPriorityOrder(NULL, 0, NULL) == ERROR_CALL_NOT_IMPLEMENTED);
  EXPECT_REFUSED(SetClusterServiceAccountPassword(name, name, 0, NULL, &size) == ERROR_CALL_NOT_IMPLEMENTED);
  return failures != 0;
}
