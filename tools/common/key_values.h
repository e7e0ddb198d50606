/* The values of a key of the cluster registry, as texts. */
#ifndef SAMPLES_KEY_VALUES_H
#define SAMPLES_KEY_VALUES_H

#include "clusapi.h"

#if defined(__cplusplus)
extern "C" {
#endif

/* Name and data of one value. Both buffers grow to the largest that was read. */
typedef struct KeyValue {
  WCHAR *name;
  BYTE *data;
  DWORD cch, cb; /* of the buffers */
  DWORD type, size;
} KeyValue;

void key_value_begin(KeyValue *value);
void key_value_end(KeyValue *value);

/* The value with a number from 0. ERROR_NO_MORE_ITEMS: there are no more. */
DWORD read_key_value(HKEY key, DWORD index, KeyValue *value);

/* To be freed. Texts and numbers are shown as such, all else as bytes; data that its type does not fit, too. */
char *value_text(DWORD type, const BYTE *data, DWORD cb);

/* The name that the SDK gives a type, or its number; to be freed. */
char *value_type_text(DWORD type);

#if defined(__cplusplus)
}
#endif

#endif /* SAMPLES_KEY_VALUES_H */
