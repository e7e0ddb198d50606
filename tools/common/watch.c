#if !defined(_WIN32)
#define _POSIX_C_SOURCE 200809L
#endif
#include "watch.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "change_names.h"
#include "known_names.h"
#include "state_names.h"
#include "text.h"

/* ---- the system -------------------------------------------------------------------------------------------------- */

static volatile sig_atomic_t interrupted;

#if defined(_WIN32)

static BOOL WINAPI on_console_event(DWORD event) {
  (void)event;
  interrupted = 1;
  return TRUE;
}

static void end_on_interrupt(void) { SetConsoleCtrlHandler(on_console_event, TRUE); }

static unsigned long long now_ms(void) { return GetTickCount64(); }

static char *time_text(void) {
  SYSTEMTIME now;
  GetSystemTime(&now);
  return format_text("%04u-%02u-%02uT%02u:%02u:%02u.%03uZ", now.wYear, now.wMonth, now.wDay, now.wHour, now.wMinute,
                     now.wSecond, now.wMilliseconds);
}

#else

static void on_signal(int number) {
  (void)number;
  interrupted = 1;
}

static void end_on_interrupt(void) {
  struct sigaction action;
  memset(&action, 0, sizeof action);
  action.sa_handler = on_signal;
  sigaction(SIGINT, &action, NULL);
  sigaction(SIGTERM, &action, NULL);
}

static unsigned long long now_ms(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return (unsigned long long)now.tv_sec * 1000 + (unsigned long long)now.tv_nsec / 1000000;
}

static char *time_text(void) {
  char text[32];
  struct timespec now;
  struct tm parts;
  clock_gettime(CLOCK_REALTIME, &now);
  gmtime_r(&now.tv_sec, &parts);
  strftime(text, sizeof text, "%Y-%m-%dT%H:%M:%S", &parts);
  return format_text("%s.%03ldZ", text, now.tv_nsec / 1000000);
}

#endif

/* ---- one event --------------------------------------------------------------------------------------------------- */

typedef struct Event {
  NOTIFY_FILTER_AND_TYPE what;
  WCHAR *name, *id, *parent; /* grow to what the longest has needed */
  DWORD cch_name, cch_id, cch_parent;
  WCHAR *buffer;
  DWORD cch_buffer, cb_carried;
} Event;

static void grow(WCHAR **text, DWORD *capacity, DWORD length) {
  if (*text && *capacity > length) return;
  *capacity = length + 1;
  *text = reallocate(*text, *capacity * sizeof **text);
}

/* The event stays the next one until all of it has fitted. */
static DWORD get_event(HCHANGE port, Event *event, DWORD timeout_ms) {
  for (;;) {
    DWORD cch_name = event->cch_name, cch_id = event->cch_id, cch_parent = event->cch_parent, result;
    event->cb_carried = event->cch_buffer * sizeof(WCHAR);
    result = GetClusterNotifyV2(port, NULL, &event->what, (BYTE *)event->buffer, &event->cb_carried, event->id, &cch_id,
                                event->parent, &cch_parent, event->name, &cch_name, NULL, NULL, timeout_ms);
    if (result != ERROR_MORE_DATA) return result;
    grow(&event->name, &event->cch_name, cch_name);
    grow(&event->id, &event->cch_id, cch_id);
    grow(&event->parent, &event->cch_parent, cch_parent);
    grow(&event->buffer, &event->cch_buffer, event->cb_carried / sizeof(WCHAR));
  }
}

static void free_event(Event *event) {
  free(event->name);
  free(event->id);
  free(event->parent);
  free(event->buffer);
}

/* What an event carries that is worth showing: a state, or the id of a second object. */
static const struct {
  DWORD type;
  LONGLONG flag;
  const char *field;
} carriers[] = {{CLUSTER_OBJECT_TYPE_NODE, CLUSTER_CHANGE_NODE_STATE_V2, "state"},
                {CLUSTER_OBJECT_TYPE_GROUP, CLUSTER_CHANGE_GROUP_STATE_V2, "state"},
                {CLUSTER_OBJECT_TYPE_RESOURCE, CLUSTER_CHANGE_RESOURCE_STATE_V2, "state"},
                {CLUSTER_OBJECT_TYPE_NETWORK, CLUSTER_CHANGE_NETWORK_STATE_V2, "state"},
                {CLUSTER_OBJECT_TYPE_NETWORK_INTERFACE, CLUSTER_CHANGE_NETINTERFACE_STATE_V2, "state"},
                {CLUSTER_OBJECT_TYPE_GROUP, CLUSTER_CHANGE_GROUP_OWNER_NODE_V2, "owner"},
                {CLUSTER_OBJECT_TYPE_RESOURCE, CLUSTER_CHANGE_RESOURCE_OWNER_GROUP_V2, "owner"},
                {CLUSTER_OBJECT_TYPE_NODE, CLUSTER_CHANGE_NODE_GROUP_GAINED_V2, "group"},
                {CLUSTER_OBJECT_TYPE_NODE, CLUSTER_CHANGE_NODE_GROUP_LOST_V2, "group"},
                {CLUSTER_OBJECT_TYPE_GROUP, CLUSTER_CHANGE_GROUP_RESOURCE_GAINED_V2, "resource"},
                {CLUSTER_OBJECT_TYPE_GROUP, CLUSTER_CHANGE_GROUP_RESOURCE_LOST_V2, "resource"}};

typedef struct Detail {
  const char *field; /* null: there is none */
  char *text;
} Detail;

static Detail detail_of(const Event *event, const KnownNames *names) {
  Detail detail = {NULL, NULL};
  size_t i;
  for (i = 0; i < sizeof carriers / sizeof *carriers; ++i)
    if (carriers[i].type == event->what.dwObjectType && carriers[i].flag == event->what.FilterFlags) detail.field = carriers[i].field;
  if (!detail.field || event->cb_carried < sizeof(DWORD)) {
    detail.field = NULL;
  } else if (strcmp(detail.field, "state") == 0) {
    int state;
    memcpy(&state, event->buffer, sizeof state);
    detail.text = format_text("%s", name_of_state((CLUSTER_OBJECT_TYPE)event->what.dwObjectType, state));
  } else {
    char *id = to_utf8(event->buffer);
    detail.text = format_text("%s", known_name(names, id));
    free(id);
  }
  return detail;
}

static void show_json(const Event *event, const char *time, const char *name, const char *id, const Detail *detail) {
  char *parent = to_utf8(event->parent);
  printf("{\"time\":\"%s\",\"object\":\"%s\",\"change\":\"%s\",\"name\":", time,
         object_type_name(event->what.dwObjectType), change_name(event->what.dwObjectType, event->what.FilterFlags));
  print_json_text(stdout, name);
  printf(",\"id\":");
  print_json_text(stdout, id);
  printf(",\"parent\":");
  print_json_text(stdout, parent);
  if (detail->field) {
    printf(",\"%s\":", detail->field);
    print_json_text(stdout, detail->text);
  }
  puts("}");
  free(parent);
}

static void show_line(const Event *event, const char *time, const char *name, const char *detail) {
  char *line = format_text("%s  %-12s  %-17s  %s%s%s", time, object_type_name(event->what.dwObjectType),
                           change_name(event->what.dwObjectType, event->what.FilterFlags), name,
                           *name && *detail ? ": " : "", detail);
  size_t length = strlen(line);
  if (!*name && !*detail)
    while (line[length - 1] == ' ') line[--length] = 0;
  make_one_line(line, length);
  puts(line);
  free(line);
}

static void show(const Event *event, KnownNames *names, bool json) {
  char *time = time_text(), *name = to_utf8(event->name), *id = to_utf8(event->id);
  const bool is_registry = event->what.dwObjectType == CLUSTER_OBJECT_TYPE_REGISTRY; /* its id is the name of a value */
  const Detail detail = detail_of(event, names);
  if (json) show_json(event, time, name, id, &detail);
  else show_line(event, time, name, is_registry ? id : detail.field ? detail.text : "");
  fflush(stdout);
  if (strcmp(change_name(event->what.dwObjectType, event->what.FilterFlags), "Deleted") == 0) forget_name(names, id);
  else if (*id && !is_registry) learn_name(names, id, name);
  free(detail.text);
  free(time);
  free(name);
  free(id);
}

/* ---- all of them ------------------------------------------------------------------------------------------------- */

static HCHANGE open_port(HCLUSTER cluster) {
  NOTIFY_FILTER_AND_TYPE all[] = {{CLUSTER_OBJECT_TYPE_CLUSTER, CLUSTER_CHANGE_CLUSTER_ALL_V2},
                                  {CLUSTER_OBJECT_TYPE_GROUP, CLUSTER_CHANGE_GROUP_ALL_V2},
                                  {CLUSTER_OBJECT_TYPE_RESOURCE, CLUSTER_CHANGE_RESOURCE_ALL_V2},
                                  {CLUSTER_OBJECT_TYPE_RESOURCE_TYPE, CLUSTER_CHANGE_RESOURCE_TYPE_ALL_V2},
                                  {CLUSTER_OBJECT_TYPE_NETWORK_INTERFACE, CLUSTER_CHANGE_NETINTERFACE_ALL_V2},
                                  {CLUSTER_OBJECT_TYPE_NETWORK, CLUSTER_CHANGE_NETWORK_ALL_V2},
                                  {CLUSTER_OBJECT_TYPE_NODE, CLUSTER_CHANGE_NODE_ALL_V2},
                                  {CLUSTER_OBJECT_TYPE_REGISTRY, CLUSTER_CHANGE_REGISTRY_ALL_V2}};
  return CreateClusterNotifyPortV2((HCHANGE)INVALID_HANDLE_VALUE, cluster, all, sizeof all / sizeof *all, 0);
}

/* In slices, between which an interrupt is noticed. */
static DWORD wait_for_event(HCHANGE port, Event *event, const WatchOptions *options) {
  enum { SliceMs = 100 };
  const unsigned long long start = now_ms();
  while (!interrupted) {
    const unsigned long long waited = now_ms() - start;
    const unsigned long long left = options->timeout_ms > waited ? options->timeout_ms - waited : 0;
    const DWORD slice = options->limited && left < SliceMs ? (DWORD)left : SliceMs;
    const DWORD result = get_event(port, event, slice);
    if (result != WAIT_TIMEOUT || (options->limited && left == 0)) return result;
  }
  return ERROR_SUCCESS;
}

static WatchEnd follow(HCHANGE port, KnownNames *names, const WatchOptions *options, DWORD *error) {
  Event event;
  unsigned long shown = 0;
  WatchEnd end = WatchDone;
  WatchEnd unavailable = WatchFailed; /* the end of a cluster is told by an event first; a lost connection is not */
  memset(&event, 0, sizeof event);
  while (end == WatchDone && (options->count == 0 || shown < options->count)) {
    *error = wait_for_event(port, &event, options);
    if (interrupted) break;
    if (*error == ERROR_SUCCESS) {
      show(&event, names, options->json);
      ++shown;
      unavailable = event.what.dwObjectType == CLUSTER_OBJECT_TYPE_CLUSTER &&
                    event.what.FilterFlags == CLUSTER_CHANGE_CLUSTER_STATE_V2 ? WatchDestroyed : WatchFailed;
    } else {
      end = *error == WAIT_TIMEOUT ? WatchQuiet : *error == RPC_S_SERVER_UNAVAILABLE ? unavailable : WatchFailed;
    }
  }
  free_event(&event);
  return end;
}

WatchEnd watch_cluster(HCLUSTER cluster, const WatchOptions *options, DWORD *error) {
  HCHANGE port = open_port(cluster);
  KnownNames names = {NULL, 0, 0};
  WatchEnd end;
  if (!port) {
    *error = GetLastError();
    return WatchFailed;
  }
  learn_names(&names, cluster);
  end_on_interrupt();
  fputs("Watching. Press Ctrl+C to stop.\n", stderr);
  fflush(stderr); /* not every C library writes it at once where it is no terminal */
  end = follow(port, &names, options, error);
  free_names(&names);
  CloseClusterNotifyPort(port);
  return end;
}

/* ---- the command line -------------------------------------------------------------------------------------------- */

bool read_watch_option(char ***argument, WatchOptions *options, const char **wrong) {
  const char *option = **argument;
  if (strcmp(option, "--json") == 0) {
    options->json = true;
  } else if (strcmp(option, "--count") == 0) {
    if (!read_decimal(*++*argument, 1, &options->count)) *wrong = "--count needs a number from 1";
  } else if (strcmp(option, "--timeout") == 0) {
    options->limited = true;
    if (!read_decimal(*++*argument, 0, &options->timeout_ms)) *wrong = "--timeout needs milliseconds";
  } else {
    return false;
  }
  return true;
}
