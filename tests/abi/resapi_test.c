/* resapi.h has the layouts and prototypes of the SDK, in C and in C++, and its macros fill the tables of a resource DLL.
 * Linked, so that every name must also be in the import library. */
#include <assert.h>
#include <stddef.h>

#include "clusapi/resource_dll.h"
#include "resapi.h"

#include "resapi_functions.inc"
#include "resapi_layouts.inc"

static_assert(ClusterResourceCannotComeOnlineOnThisNode == 127 && ClusterResourceCannotComeOnlineOnAnyNode == 126, "");

static VOID WINAPI MyClose(RESID resource) { UNREFERENCED_PARAMETER(resource); }
#define MyOpen NULL
#define MyOpenV2 NULL
#define MyOnline NULL
#define MyOnlineV2 NULL
#define MyOffline NULL
#define MyOfflineV2 NULL
#define MyTerminate NULL
#define MyLooksAlive NULL
#define MyIsAlive NULL

static CLRES_V1_FUNCTION_TABLE(table, CLRES_VERSION_V1_00, My, NULL, NULL, NULL, NULL);
static RESUTIL_PROPERTY_ITEM items[] = {RESOURCE_SPECIFIC_STATUS_PROP_ITEM, CLUSRES_GET_OPERATION_CONTEXT_FLAGS};

static int is_table_of(size_t size) { return table.TableSize == size && table.V1Functions.Close == MyClose; }

int main(void) {
  int right = is_table_of(11 * sizeof(void*)) && items[1].Maximum == 0xFFFFFFFF;
  check_functions();
  CLRES_V2_FUNCTION_TABLE_SET(table, CLRES_VERSION_V2_00, My, NULL, NULL, NULL, NULL, NULL, NULL, NULL)
  right = right && is_table_of(12 * sizeof(void*));
  CLRES_V4_FUNCTION_TABLE_SET(table, CLRES_VERSION_V4_00, My, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
  right = right && is_table_of(14 * sizeof(void*));
  CLRES_V3_FUNCTION_TABLE_SET(table, CLRES_VERSION_V3_00, My, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
  return !(right && is_table_of(12 * sizeof(void*)));
}
