/* Names of the objects and changes that a notification port of the second kind reports. */
#ifndef SAMPLES_CHANGE_NAMES_H
#define SAMPLES_CHANGE_NAMES_H

#include "clusapi.h"

/* Of a CLUSTER_OBJECT_TYPE, and of one CLUSTER_CHANGE_<type>_V2 flag; "Unknown" for one of a newer library. */
const char *object_type_name(DWORD type);
const char *change_name(DWORD type, LONGLONG flag);

#endif /* SAMPLES_CHANGE_NAMES_H */
