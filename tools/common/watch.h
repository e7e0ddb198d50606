/* Shows what happens in a cluster while it happens. */
#ifndef SAMPLES_WATCH_H
#define SAMPLES_WATCH_H

#include <stdbool.h>

#include "clusapi.h"

#if defined(__cplusplus)
extern "C" {
#endif

typedef struct WatchOptions {
  unsigned long count; /* of events after which it ends; 0: without end */
  unsigned long timeout_ms;
  bool json;    /* one object for each event, else one line */
  bool limited; /* it ends when nothing has happened for timeout_ms */
} WatchOptions;

/* The exit status of a program that watches. */
typedef enum WatchEnd { WatchDone = 0, WatchFailed = 1, WatchQuiet = 2, WatchDestroyed = 3 } WatchEnd;

/* WatchDone: so many events were shown, or somebody has interrupted it. WatchFailed: `error` says why. */
WatchEnd watch_cluster(HCLUSTER cluster, const WatchOptions *options, DWORD *error);

/* --json, --count N, --timeout MS; false: none of them. Moves on to the last word that it takes; `wrong` says what is
 * not right about it. */
bool read_watch_option(char ***argument, WatchOptions *options, const char **wrong);

#if defined(__cplusplus)
}
#endif

#endif /* SAMPLES_WATCH_H */
