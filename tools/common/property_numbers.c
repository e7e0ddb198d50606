#include "property_numbers.h"

#include <stdlib.h>
#include <string.h>

#include "text.h"

typedef DWORD (*Ask)(void *object, void *list, DWORD cb, DWORD *cb_needed);

static DWORD ask_node(void *object, void *list, DWORD cb, DWORD *cb_needed) {
  return ClusterNodeControl((HNODE)object, NULL, CLUSCTL_NODE_GET_RO_COMMON_PROPERTIES, NULL, 0, list, cb, cb_needed);
}

static DWORD ask_cluster(void *object, void *list, DWORD cb, DWORD *cb_needed) {
  return ClusterControl((HCLUSTER)object, NULL, CLUSCTL_CLUSTER_GET_COMMON_PROPERTIES, NULL, 0, list, cb, cb_needed);
}

/* One entry of a list: its syntax, how many bytes it has, these, and zeros up to a multiple of four. */
typedef struct Entry {
  DWORD syntax, cb;
  const BYTE *data;
} Entry;

static bool next_entry(const BYTE **at, const BYTE *end, Entry *entry) {
  if ((size_t)(end - *at) < sizeof entry->syntax) return false;
  memcpy(&entry->syntax, *at, sizeof entry->syntax);
  *at += sizeof entry->syntax;
  if (entry->syntax == CLUSPROP_SYNTAX_ENDMARK) return true;
  if ((size_t)(end - *at) < sizeof entry->cb) return false;
  memcpy(&entry->cb, *at, sizeof entry->cb);
  *at += sizeof entry->cb;
  entry->data = *at;
  if ((size_t)(end - *at) < entry->cb) return false;
  *at += (entry->cb + 3) / 4 * 4;
  return *at <= end;
}

static bool is_called(const Entry *entry, const char *name) {
  char *text = to_utf8((const WCHAR *)(const void *)entry->data);
  const bool same = strcmp(text, name) == 0;
  free(text);
  return same;
}

/* A list is the number of its properties, and of each its name, its values and a mark at their end. */
static DWORD find_number(const BYTE *list, DWORD cb, const char *name, DWORD *number) {
  const BYTE *at = list + sizeof(DWORD), *end = list + cb;
  bool wanted = false;
  Entry entry = {0, 0, NULL};
  while (at < end && next_entry(&at, end, &entry)) {
    if (entry.syntax == CLUSPROP_SYNTAX_NAME) wanted = is_called(&entry, name);
    if (!wanted || entry.syntax != CLUSPROP_SYNTAX_LIST_VALUE_DWORD || entry.cb != sizeof *number) continue;
    memcpy(number, entry.data, sizeof *number);
    return ERROR_SUCCESS;
  }
  return ERROR_NOT_FOUND;
}

/* Somebody may make the list longer between two tries. */
static DWORD read_number(Ask ask, void *object, const char *name, DWORD *number) {
  DWORD cb = 4096, cb_needed = 0, result;
  BYTE *list = NULL;
  do {
    list = reallocate(list, cb);
    result = ask(object, list, cb, &cb_needed);
    if (result == ERROR_MORE_DATA) cb = cb_needed;
  } while (result == ERROR_MORE_DATA);
  if (result == ERROR_SUCCESS) result = find_number(list, cb_needed, name, number);
  free(list);
  return result;
}

DWORD read_node_number(HNODE node, const char *property, DWORD *number) { return read_number(ask_node, node, property, number); }

DWORD read_cluster_number(HCLUSTER cluster, const char *property, DWORD *number) {
  return read_number(ask_cluster, cluster, property, number);
}
