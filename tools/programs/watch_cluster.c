/* Follows a cluster: shows what happens there while it happens. Linked with the library, as a monitor is that is only
 * installed where there is clustering. */
#include <stdlib.h>
#include <string.h>

#include "error_text.h"
#include "help_option.h"
#include "text.h"
#include "version_option.h"
#include "watch.h"

enum { ExitWrongUsage = 64 };

static const char usage[] =
    "Print cluster events as they occur. Press Ctrl+C to stop.\n"
    "\n"
    "Usage:\n"
    "  watch_cluster [--json] [--count N] [--timeout MS] [CLUSTER]\n"
    "\n"
    "  CLUSTER       cluster to use, or one of its nodes (default: this computer's cluster)\n"
    "  --count N     exit after N events\n"
    "  --timeout MS  exit after MS milliseconds without an event\n"
    "  --json        print one JSON object per event\n"
    "  --help, /?    show help\n"
    "  --version     print the version\n"
    "\n"
    "Example:\n"
    "  watch_cluster --count 10 C1\n"
    "\n"
    "Exit status: 0 after N events or Ctrl+C, 1 failed, 2 timed out, 3 cluster destroyed, 64 usage error.\n";

typedef struct Options {
  const char *cluster; /* null: the local one */
  WatchOptions watch;
  bool help;
} Options;

static int run(const Options *options) {
  WCHAR *name = to_utf16(options->cluster);
  HCLUSTER cluster = OpenCluster(name);
  DWORD error = cluster ? ERROR_SUCCESS : GetLastError();
  const WatchEnd end = cluster ? watch_cluster(cluster, &options->watch, &error) : WatchFailed;
  if (cluster) CloseCluster(cluster);
  free(name);
  if (end == WatchFailed) {
    char *text = describe_error(error);
    fprintf(stderr, "watch_cluster: %s\n", text);
    free(text);
  }
  return (int)end;
}

static const char *read_options(char **argv, Options *options) {
  const char *wrong = NULL;
  char **at;
  memset(options, 0, sizeof *options);
  for (at = argv + 1; !wrong && *at; ++at) {
    if (read_watch_option(&at, &options->watch, &wrong)) continue;
    if (is_help_option(*at)) {
      options->help = true;
    } else if (**at == '-') {
      wrong = "unknown option";
    } else if (options->cluster) {
      wrong = "one cluster at most";
    } else {
      options->cluster = *at;
    }
  }
  return wrong;
}

int main(int argc, char **argv) {
  Options options;
  const char *wrong;
  text_begin(&argc, &argv);
  if (!check_arguments("watch_cluster", &argc, argv)) return ExitWrongUsage;
  if (print_version_if_asked("watch_cluster", argc, argv)) return text_end("watch_cluster", 0);
  wrong = read_options(argv, &options);
  if (wrong) {
    fprintf(stderr, "watch_cluster: %s\nTry watch_cluster --help\n", wrong);
    return ExitWrongUsage;
  }
  if (options.help) {
    fputs(usage, stdout);
    return text_end("watch_cluster", WatchDone);
  }
  return text_end("watch_cluster", run(&options));
}
