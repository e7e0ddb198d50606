/* Describes a cluster. This program is linked with the import library: it needs clustering, and says so by itself when
 * the library is missing. */
#include <stdlib.h>
#include <string.h>

#include "cluster_table.h"
#include "error_text.h"
#include "help_option.h"
#include "text.h"
#include "version_option.h"

enum { ExitDone = 0, ExitFailed = 1, ExitWrongUsage = 64 };

static const char usage[] =
    "Show a cluster with its nodes and other objects.\n"
    "\n"
    "Usage:\n"
    "  cluster_info [NAME]\n"
    "\n"
    "  NAME        cluster to use, or one of its nodes (default: this computer's cluster)\n"
    "  --help, /?  show help\n"
    "  --version   print the version\n"
    "\n"
    "Example:\n"
    "  cluster_info C1\n"
    "\n"
    "Exit status: 0 succeeded, 1 failed, 64 usage error.\n";

static int run(const char *name) {
  WCHAR *wide = to_utf16(name);
  HCLUSTER cluster = OpenCluster(wide);
  const DWORD result = cluster ? show_cluster(cluster) : GetLastError();
  if (cluster) CloseCluster(cluster);
  free(wide);
  if (result != ERROR_SUCCESS) {
    char *error = describe_error(result);
    fflush(stdout);
    print_safe_line(stderr, "cluster_info: %s%s%s", name ? name : "", name ? ": " : "", error);
    free(error);
    return ExitFailed;
  }
  return ExitDone;
}

int main(int argc, char **argv) {
  text_begin(&argc, &argv);
  if (!check_arguments("cluster_info", &argc, argv)) return ExitWrongUsage;
  if (print_version_if_asked("cluster_info", argc, argv)) return text_end("cluster_info", 0);
  if (argc == 2 && is_help_option(argv[1])) {
    fputs(usage, stdout);
    return text_end("cluster_info", ExitDone);
  }
  if (argc > 2 || (argc == 2 && argv[1][0] == '-')) {
    fprintf(stderr, "cluster_info: %s\nTry cluster_info --help\n", argc > 2 ? "one name at most" : "unknown option");
    return ExitWrongUsage;
  }
  return text_end("cluster_info", run(argc == 2 ? argv[1] : NULL));
}
