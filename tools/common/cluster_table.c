#include "cluster_table.h"

#include <stdlib.h>
#include <string.h>

#include "error_text.h"
#include "property_numbers.h"
#include "table.h"
#include "text.h"

/* ---- name and version -------------------------------------------------------------------------------------------- */

/* Somebody may rename the cluster between two tries. */
static DWORD read_information(HCLUSTER cluster, char **name, CLUSTERVERSIONINFO *version) {
  DWORD cch = MAX_CLUSTERNAME_LENGTH, result;
  WCHAR *text = NULL;
  do {
    const DWORD capacity = cch + 1; /* the length that is told leaves out the terminator */
    text = reallocate(text, capacity * sizeof *text);
    cch = capacity;
    memset(version, 0, sizeof *version);
    version->dwVersionInfoSize = sizeof *version;
    result = GetClusterInformation(cluster, text, &cch, version);
  } while (result == ERROR_MORE_DATA);
  if (result == ERROR_SUCCESS) *name = to_utf8(text);
  free(text);
  return result;
}

static DWORD show_version(HCLUSTER cluster) {
  CLUSTERVERSIONINFO version;
  char *name = NULL, *vendor, *service_pack;
  const DWORD result = read_information(cluster, &name, &version);
  if (result != ERROR_SUCCESS) return result;
  vendor = to_utf8(version.szVendorId);
  service_pack = to_utf8(version.szCSDVersion);
  printf("Cluster  %s\n", name);
  printf("Version  %u.%u.%u%s%s%s%s, functional level %lu.%lu%s\n", version.MajorVersion, version.MinorVersion,
         version.BuildNumber, *service_pack ? " " : "", service_pack, *vendor ? ", " : "", vendor,
         (unsigned long)CLUSTER_GET_MAJOR_VERSION(version.dwClusterHighestVersion),
         (unsigned long)CLUSTER_GET_UPGRADE_VERSION(version.dwClusterHighestVersion),
         version.dwFlags & CLUSTER_VERSION_FLAG_MIXED_MODE ? ", mixed mode" : "");
  free(service_pack);
  free(vendor);
  free(name);
  return ERROR_SUCCESS;
}

/* ---- quorum ------------------------------------------------------------------------------------------------------- */

/* Names that somebody makes longer between two tries. */
static DWORD read_quorum(HCLUSTER cluster, char **name, DWORD *kind) {
  DWORD cch = MAX_CLUSTERNAME_LENGTH, cch_path = MAX_CLUSTERNAME_LENGTH, result;
  WCHAR *text = NULL, *path = NULL;
  do {
    ++cch, ++cch_path; /* the lengths that are told leave out the terminator */
    text = reallocate(text, cch * sizeof *text);
    path = reallocate(path, cch_path * sizeof *path);
    result = GetClusterQuorumResource(cluster, text, &cch, path, &cch_path, kind);
  } while (result == ERROR_MORE_DATA);
  if (result == ERROR_SUCCESS) *name = to_utf8(text);
  free(path);
  free(text);
  return result;
}

static DWORD show_quorum(HCLUSTER cluster) {
  DWORD kind = 0, vote = 0;
  char *name = NULL;
  const DWORD result = read_quorum(cluster, &name, &kind);
  if (result != ERROR_SUCCESS) return result;
  (void)read_cluster_number(cluster, "WitnessDynamicWeight", &vote);
  if (!*name) printf("Quorum   Node majority\n");
  else if (kind == CLUS_LEGACY_QUORUM) printf("Quorum   %s only, vote %lu\n", name, (unsigned long)vote);
  else printf("Quorum   Node majority and witness %s, vote %lu\n", name, (unsigned long)vote);
  free(name);
  return ERROR_SUCCESS;
}

/* ---- lists ------------------------------------------------------------------------------------------------------- */

/* Items differ in size: the buffer grows to the largest. */
typedef struct Item {
  CLUSTER_ENUM_ITEM *data;
  DWORD cb;
} Item;

static DWORD read_item(HCLUSENUMEX list, DWORD index, Item *item) {
  for (;;) {
    DWORD cb = item->cb, result;
    memset(item->data, 0, cb);
    item->data->dwVersion = CLUSTER_ENUM_ITEM_VERSION;
    result = ClusterEnumEx(list, index, item->data, &cb);
    if (result != ERROR_MORE_DATA || cb <= item->cb) return result;
    item->data = reallocate(item->data, cb);
    item->cb = cb;
  }
}

typedef void (*AddRow)(Table *table, HCLUSTER cluster, const CLUSTER_ENUM_ITEM *item);

static DWORD fill(Table *table, HCLUSTER cluster, HCLUSENUMEX list, AddRow add_row) {
  DWORD index, result = ERROR_SUCCESS;
  Item item = {NULL, sizeof *item.data};
  item.data = allocate(item.cb);
  for (index = 0; result == ERROR_SUCCESS; ++index) {
    result = read_item(list, index, &item);
    if (result == ERROR_SUCCESS) add_row(table, cluster, item.data);
  }
  free(item.data);
  return result == ERROR_NO_MORE_ITEMS ? ERROR_SUCCESS : result;
}

static DWORD show_list(HCLUSTER cluster, DWORD type, const char *title, const char *const *headings, AddRow add_row) {
  Table table;
  DWORD result;
  HCLUSENUMEX list = ClusterOpenEnumEx(cluster, type, NULL);
  if (!list) return GetLastError();
  table_begin(&table, headings);
  result = fill(&table, cluster, list, add_row);
  if (result == ERROR_SUCCESS) printf("\n%s (%lu)\n", title, (unsigned long)ClusterGetEnumCountEx(list));
  ClusterCloseEnumEx(list);
  table_end(&table);
  return result;
}

static void add_object(Table *table, HCLUSTER cluster, const CLUSTER_ENUM_ITEM *item) {
  (void)cluster;
  table_add(table, to_utf8(item->lpszName));
  table_add(table, to_utf8(item->lpszId));
}

static DWORD show_count(HCLUSTER cluster, DWORD type, const char *title) {
  HCLUSENUMEX list = ClusterOpenEnumEx(cluster, type, NULL);
  if (!list) return GetLastError();
  printf("\n%s (%lu)\n", title, (unsigned long)ClusterGetEnumCountEx(list));
  ClusterCloseEnumEx(list);
  return ERROR_SUCCESS;
}

/* ---- nodes ------------------------------------------------------------------------------------------------------- */

static char *node_state(HNODE node) {
  switch (GetClusterNodeState(node)) {
    case ClusterNodeUp:
      return format_text("Up");
    case ClusterNodeDown:
      return format_text("Down");
    case ClusterNodePaused:
      return format_text("Paused");
    case ClusterNodeJoining:
      return format_text("Joining");
    default:
      return describe_error(GetLastError());
  }
}

static char *node_id(HNODE node) {
  WCHAR text[32];
  DWORD cch = sizeof text / sizeof *text;
  const DWORD result = GetClusterNodeId(node, text, &cch);
  return result == ERROR_SUCCESS ? to_utf8(text) : describe_error(result);
}

/* What it counts now: its weight, or nothing. */
static char *node_vote(HNODE node) {
  DWORD vote;
  const DWORD result = read_node_number(node, "DynamicWeight", &vote);
  return result == ERROR_SUCCESS ? format_text("%lu", (unsigned long)vote) : describe_error(result);
}

/* The list is how things were when it was opened: a node may be gone by now, and its row says so. */
static void add_node(Table *table, HCLUSTER cluster, const CLUSTER_ENUM_ITEM *item) {
  HNODE node = OpenClusterNode(cluster, item->lpszName);
  const DWORD error = node ? ERROR_SUCCESS : GetLastError();
  table_add(table, to_utf8(item->lpszName));
  table_add(table, node ? node_id(node) : format_text("-"));
  table_add(table, node ? node_state(node) : describe_error(error));
  table_add(table, node ? node_vote(node) : format_text("-"));
  if (node) CloseClusterNode(node);
}

/* ---- groups and resources ---------------------------------------------------------------------------------------- */

static char *group_state(CLUSTER_GROUP_STATE state) {
  switch (state) {
    case ClusterGroupOnline:
      return format_text("Online");
    case ClusterGroupOffline:
      return format_text("Offline");
    case ClusterGroupFailed:
      return format_text("Failed");
    case ClusterGroupPartialOnline:
      return format_text("Partially online");
    case ClusterGroupPending:
      return format_text("Pending");
    default:
      return describe_error(GetLastError());
  }
}

static char *resource_state(CLUSTER_RESOURCE_STATE state) {
  switch (state) {
    case ClusterResourceOnline:
      return format_text("Online");
    case ClusterResourceOffline:
      return format_text("Offline");
    case ClusterResourceFailed:
      return format_text("Failed");
    case ClusterResourceOnlinePending:
      return format_text("Coming online");
    case ClusterResourceOfflinePending:
      return format_text("Going offline");
    case ClusterResourceStateUnknown:
      return describe_error(GetLastError());
    default:
      return format_text("%ld", (long)state);
  }
}

static void add_group(Table *table, HCLUSTER cluster, const CLUSTER_ENUM_ITEM *item) {
  WCHAR owner[MAX_CLUSTERNAME_LENGTH + 1] = {0};
  DWORD cch = sizeof owner / sizeof *owner;
  HGROUP group = OpenClusterGroup(cluster, item->lpszName);
  table_add(table, to_utf8(item->lpszName));
  table_add(table, group ? group_state(GetClusterGroupState(group, owner, &cch)) : describe_error(GetLastError()));
  table_add(table, to_utf8(owner));
  table_add(table, to_utf8(item->lpszId));
  if (group) CloseClusterGroup(group);
}

static void add_resource(Table *table, HCLUSTER cluster, const CLUSTER_ENUM_ITEM *item) {
  WCHAR group[261] = {0}; /* a name has no more than 260 characters */
  DWORD cch = sizeof group / sizeof *group;
  HRESOURCE resource = OpenClusterResource(cluster, item->lpszName);
  table_add(table, to_utf8(item->lpszName));
  table_add(table, resource ? resource_state(GetClusterResourceState(resource, NULL, NULL, group, &cch))
                            : describe_error(GetLastError()));
  table_add(table, to_utf8(group));
  table_add(table, to_utf8(item->lpszId));
  if (resource) CloseClusterResource(resource);
}

/* ---- all of it --------------------------------------------------------------------------------------------------- */

DWORD show_cluster(HCLUSTER cluster) {
  static const char *const node_columns[] = {"Name", "Id", "State", "Vote", NULL};
  static const char *const group_columns[] = {"Name", "State", "Owner", "Id", NULL};
  static const char *const resource_columns[] = {"Name", "State", "Group", "Id", NULL};
  static const char *const columns[] = {"Name", "Id", NULL};
  DWORD result = show_version(cluster);
  if (!result) result = show_quorum(cluster);
  if (!result) result = show_list(cluster, CLUSTER_ENUM_NODE, "Nodes", node_columns, add_node);
  if (!result) result = show_list(cluster, CLUSTER_ENUM_GROUP, "Groups", group_columns, add_group);
  if (!result) result = show_list(cluster, CLUSTER_ENUM_RESOURCE, "Resources", resource_columns, add_resource);
  if (!result) result = show_count(cluster, CLUSTER_ENUM_RESTYPE, "Resource types");
  if (!result) result = show_list(cluster, CLUSTER_ENUM_NETWORK, "Networks", columns, add_object);
  if (!result) result = show_list(cluster, CLUSTER_ENUM_NETINTERFACE, "Network interfaces", columns, add_object);
  return result;
}
