#include "error_text.h"

#include <stdlib.h>
#include <string.h>

#include "text.h"

#if !defined(_WIN32)
#include <dlfcn.h>
#endif

typedef struct ErrorText {
  DWORD code;
  const char *name;
  const char *meaning;
  const char *of_call; /* what it is about when a call of the library ends with it; null: the same */
} ErrorText;

#define KNOWN(code, meaning) {(DWORD)(code), #code, meaning, NULL}
#define OF_CALL(code, meaning, of_call) {(DWORD)(code), #code, meaning, of_call}
#define OF_CMDLET(code, meaning, of_call, of_windows) {(DWORD)(code), #code, meaning, of_call}

static const ErrorText known[] = {
#include "error_texts.inc"
};

static const ErrorText *find(DWORD code) {
  size_t i;
  for (i = 0; i < sizeof known / sizeof *known; ++i) {
    if (known[i].code == code) return &known[i];
  }
  return NULL;
}

#if defined(_WIN32)

AnyFunction find_own_function(const char *name) {
  const HMODULE library = GetModuleHandleW(L"clusapi.dll");
  const FARPROC address = library ? GetProcAddress(library, name) : NULL;
  AnyFunction function;
  memcpy(&function, &address, sizeof function);
  return function;
}

/* To be freed; null when the system does not know the code either. */
static char *system_meaning(DWORD code) {
  LPWSTR wide = NULL;
  char *text;
  size_t length;
  if (!FormatMessageW(FORMAT_MESSAGE_ALLOCATE_BUFFER | FORMAT_MESSAGE_FROM_SYSTEM | FORMAT_MESSAGE_IGNORE_INSERTS, NULL,
                      code, 0, (LPWSTR)&wide, 0, NULL)) {
    return NULL;
  }
  text = to_utf8(wide);
  LocalFree(wide);
  length = strlen(text);
  while (length > 0 && strchr("\r\n ", text[length - 1])) text[--length] = 0;
  make_one_line(text, length);
  return text;
}

#else

AnyFunction find_own_function(const char *name) {
  void *const program = dlopen(NULL, RTLD_LAZY); /* and the libraries with which it is linked */
  void *const address = program ? dlsym(program, name) : NULL;
  AnyFunction function;
  memcpy(&function, &address, sizeof function);
  if (program) dlclose(program);
  return function;
}

static char *system_meaning(DWORD code) {
  (void)code;
  return NULL;
}

#endif

static char *status_meaning(DWORD code) {
  const ErrorText *entry = find(code);
  char *text = entry ? format_text("%s", entry->meaning) : system_meaning(code);
  return text ? text : format_text(UNKNOWN_TEXT);
}

char *error_meaning(DWORD code) {
  const ErrorText *entry = find(code);
  return entry && entry->of_call ? format_text("%s", entry->of_call) : status_meaning(code);
}

char *error_cause(PCLUSAPI_GET_ERROR_CAUSE function) {
  DWORD length = 0;
  WCHAR *wide;
  char *text = NULL;
  if (!function) function = (PCLUSAPI_GET_ERROR_CAUSE)find_own_function("ClusapiGetErrorCause");
  if (!function || function(NULL, &length) != ERROR_MORE_DATA) return NULL;
  wide = allocate(++length * sizeof *wide);
  if (function(wide, &length) == ERROR_SUCCESS) text = to_utf8(wide);
  free(wide);
  return text;
}

/* Frees the text. */
static char *in_one_line(DWORD code, char *text) {
  const char *name = error_name(code);
  char *line = name ? format_text("%s (%lu): %s", name, (unsigned long)code, text)
                    : format_text("error %lu: %s", (unsigned long)code, text);
  free(text);
  return line;
}

char *describe_cause(DWORD code, const char *cause) {
  return in_one_line(code, cause ? format_text("%s", cause) : error_meaning(code));
}

char *describe_error(DWORD code) {
  char *cause = error_cause(NULL);
  char *line = describe_cause(code, cause);
  free(cause);
  return line;
}

char *describe_status(DWORD code) { return in_one_line(code, status_meaning(code)); }
