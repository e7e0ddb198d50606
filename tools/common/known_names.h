/* Maps the IDs of a cluster's nodes, groups and resources to their names. A notification identifies a related
 * object, such as a group's owner, only by its ID. */
#ifndef TOOLS_KNOWN_NAMES_H
#define TOOLS_KNOWN_NAMES_H

#include <stddef.h>

#include "clusapi.h"

typedef struct KnownName {
  char *id, *name;
} KnownName;

/* A table from object ID to name, both in UTF-8. Zero-initialize it before use. */
typedef struct KnownNames {
  KnownName* items; /* ordered by id */
  size_t count, capacity;
} KnownNames;

/* Adds the cluster's current nodes, groups and resources. Stops silently if the enumeration fails. */
void learn_names(KnownNames* names, HCLUSTER cluster);
void learn_name(KnownNames* names, const char* id, const char* name);
void forget_name(KnownNames* names, const char* id);
void free_names(KnownNames* names);

/* Returns the name of the object with this ID, or `id` itself if the table lacks it. */
const char* known_name(const KnownNames* names, const char* id);

#endif /* TOOLS_KNOWN_NAMES_H */
