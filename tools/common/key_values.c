#include "key_values.h"

#include <stdlib.h>
#include <string.h>

#include "text.h"

void key_value_begin(KeyValue *value) {
  value->cch = 8;
  value->cb = 16;
  value->type = value->size = 0;
  value->name = allocate(value->cch * sizeof *value->name);
  value->data = allocate(value->cb);
}

void key_value_end(KeyValue *value) {
  free(value->data);
  free(value->name);
}

/* Both sizes are told when one buffer is too small. */
DWORD read_key_value(HKEY key, DWORD index, KeyValue *value) {
  for (;;) {
    DWORD cch = value->cch, cb = value->cb;
    const DWORD error = ClusterRegEnumValue(key, index, value->name, &cch, &value->type, value->data, &cb);
    value->size = cb;
    if (error != ERROR_MORE_DATA) return error;
    if (cch >= value->cch) value->name = reallocate(value->name, (value->cch = cch + 1) * sizeof *value->name);
    if (cb > value->cb) value->data = reallocate(value->data, value->cb = cb);
  }
}

/* ---- data as text ---------------------------------------------------------------------------------------------- */

static char *one_line(char *text) {
  make_one_line(text, strlen(text));
  return text;
}

/* Whether the data is whole characters of which the last is a terminator. */
static bool is_text(const BYTE *data, DWORD cb) {
  return cb >= sizeof(WCHAR) && cb % sizeof(WCHAR) == 0 && data[cb - 1] == 0 && data[cb - 2] == 0;
}

/* Several texts, in quotes. */
static char *texts_text(const WCHAR *texts) {
  char *all = format_text("%s", "");
  while (*texts) {
    char *one = one_line(to_utf8(texts)), *longer = format_text("%s%s\"%s\"", all, *all ? ", " : "", one);
    free(one);
    free(all);
    all = longer;
    while (*texts) ++texts;
    ++texts;
  }
  return all;
}

static char *bytes_text(const BYTE *data, DWORD cb) {
  enum { Shown = 32 };
  char text[3 * Shown + 1] = "";
  DWORD i;
  for (i = 0; i < cb && i < Shown; ++i) sprintf(text + 3 * i, "%02x ", data[i]);
  if (cb > Shown) return format_text("%s... (%lu bytes)", text, (unsigned long)cb);
  if (cb > 0) text[3 * cb - 1] = 0;
  return format_text("%s", text);
}

char *value_text(DWORD type, const BYTE *data, DWORD cb) {
  if ((type == REG_SZ || type == REG_EXPAND_SZ) && is_text(data, cb)) return one_line(to_utf8((const WCHAR *)data));
  /* The list ends with an empty text. */
  if (type == REG_MULTI_SZ && is_text(data, cb) && (cb == sizeof(WCHAR) || is_text(data, cb - (DWORD)sizeof(WCHAR)))) {
    return texts_text((const WCHAR *)data);
  }
  if (type == REG_DWORD && cb == sizeof(DWORD)) {
    DWORD number;
    memcpy(&number, data, sizeof number);
    return format_text("%lu", (unsigned long)number);
  }
  if (type == REG_QWORD && cb == sizeof(ULONGLONG)) {
    ULONGLONG number;
    memcpy(&number, data, sizeof number);
    return format_text("%llu", (unsigned long long)number);
  }
  return bytes_text(data, cb);
}

char *value_type_text(DWORD type) {
  switch (type) {
    case REG_NONE:
      return format_text("REG_NONE");
    case REG_SZ:
      return format_text("REG_SZ");
    case REG_EXPAND_SZ:
      return format_text("REG_EXPAND_SZ");
    case REG_BINARY:
      return format_text("REG_BINARY");
    case REG_DWORD:
      return format_text("REG_DWORD");
    case REG_MULTI_SZ:
      return format_text("REG_MULTI_SZ");
    case REG_QWORD:
      return format_text("REG_QWORD");
    default:
      return format_text("%lu", (unsigned long)type);
  }
}
