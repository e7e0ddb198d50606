#include "known_names.h"

#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "text.h"

/* Returns whether `id` is in the sorted table. Stores its index in `at`, or the index at which to insert it. */
static bool find(const KnownNames* names, const char* id, size_t* at) {
  size_t end = names->count;
  for (*at = 0; *at < end;) {
    const size_t middle = *at + (end - *at) / 2;
    if (strcmp(names->items[middle].id, id) < 0)
      *at = middle + 1;
    else
      end = middle;
  }
  return *at < names->count && strcmp(names->items[*at].id, id) == 0;
}

void learn_name(KnownNames* names, const char* id, const char* name) {
  size_t at;
  if (find(names, id, &at)) {
    free(names->items[at].name);
  } else {
    if (names->count == names->capacity) {
      names->capacity = 2 * names->capacity + 16;
      names->items = reallocate(names->items, names->capacity * sizeof *names->items);
    }
    memmove(names->items + at + 1, names->items + at, (names->count++ - at) * sizeof *names->items);
    names->items[at].id = format_text("%s", id);
  }
  names->items[at].name = format_text("%s", name);
}

void learn_names(KnownNames* names, HCLUSTER cluster) {
  HCLUSENUMEX all = ClusterOpenEnumEx(cluster, CLUSTER_ENUM_NODE | CLUSTER_ENUM_GROUP | CLUSTER_ENUM_RESOURCE, NULL);
  DWORD capacity = sizeof(CLUSTER_ENUM_ITEM), index = 0, result = all ? ERROR_MORE_DATA : ERROR_NO_MORE_ITEMS;
  CLUSTER_ENUM_ITEM* item = NULL;
  while (result == ERROR_SUCCESS || result == ERROR_MORE_DATA) {
    DWORD bytes = capacity;
    if (result == ERROR_MORE_DATA) item = reallocate(item, capacity);
    result = ClusterEnumEx(all, index, item, &bytes);
    if (result == ERROR_MORE_DATA) capacity = bytes;
    if (result == ERROR_SUCCESS) {
      char *id = to_utf8(item->lpszId), *name = to_utf8(item->lpszName);
      learn_name(names, id, name);
      free(id);
      free(name);
      ++index;
    }
  }
  free(item);
  if (all) ClusterCloseEnumEx(all);
}

void forget_name(KnownNames* names, const char* id) {
  size_t at;
  if (!find(names, id, &at)) return;
  free(names->items[at].id);
  free(names->items[at].name);
  memmove(names->items + at, names->items + at + 1, (--names->count - at) * sizeof *names->items);
}

void free_names(KnownNames* names) {
  while (names->count > 0) forget_name(names, names->items[names->count - 1].id);
  free(names->items);
}

const char* known_name(const KnownNames* names, const char* id) {
  size_t at;
  return find(names, id, &at) ? names->items[at].name : id;
}
