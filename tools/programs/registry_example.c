/* Keeps the settings of an application in the registry of a cluster, where every node finds them: writes them at once or not
 * at all, reads them back at one moment, lists a key and deletes it. Linked with the library, like cluster_info. */
#include <stdlib.h>
#include <string.h>

#include "error_text.h"
#include "help_option.h"
#include "key_values.h"
#include "table.h"
#include "text.h"
#include "version_option.h"

enum { ExitDone = 0, ExitFailed = 1, ExitThere = 2, ExitWrongUsage = 64 };

static const char usage[] =
    "Write, read, list and delete sample settings in the cluster registry.\n"
    "\n"
    "Usage:\n"
    "  registry_example [--keep] [CLUSTER]\n"
    "\n"
    "  CLUSTER     cluster to use, or one of its nodes (default: this computer's cluster)\n"
    "  --keep      do not delete the settings afterwards\n"
    "  --help, /?  show help\n"
    "  --version   print the version\n"
    "\n"
    "Example:\n"
    "  registry_example --keep C1\n"
    "\n"
    "Exit status: 0 succeeded, 1 failed, 2 the settings already exist, 64 usage error.\n";

static const char application[] = "Example Application", servers[] = "Example Application\\Servers";

/* What went wrong, and where. */
typedef struct Failure {
  const char *function;
  DWORD error;
  int command; /* of a batch, from 0; -1: none is to blame */
} Failure;

static bool fails(Failure *failure, const char *function, LONG error) {
  if (error == ERROR_SUCCESS) return false;
  failure->function = function;
  failure->error = (DWORD)error;
  return true;
}

/* ---- writing: a batch ---------------------------------------------------------------------------------------------- */

/* Text in the registry is UTF-16 with its terminator, and the terminator counts. */
static DWORD text_bytes(const WCHAR *text) {
  DWORD cch = 0;
  while (text[cch]) ++cch;
  return (cch + 1) * (DWORD)sizeof *text;
}

static LONG add(HREGBATCH batch, CLUSTER_REG_COMMAND command, const char *name, DWORD type, const void *data, DWORD cb) {
  WCHAR *wide = to_utf16(name);
  const LONG error = ClusterRegBatchAddCommand(batch, command, wide, type, data, cb);
  free(wide);
  return error;
}

static LONG add_text(HREGBATCH batch, const char *name, const char *text) {
  WCHAR *wide = to_utf16(text);
  const LONG error = add(batch, CLUSREG_SET_VALUE, name, REG_SZ, wide, text_bytes(wide));
  free(wide);
  return error;
}

static LONG add_number(HREGBATCH batch, const char *name, DWORD number) {
  return add(batch, CLUSREG_SET_VALUE, name, REG_DWORD, &number, sizeof number);
}

/* Values belong to the key that was created last; a key that is there already is taken as it is. */
static LONG add_settings(HREGBATCH batch) {
  LONG error = add(batch, CLUSREG_CONDITION_KEY_NOT_EXISTS, application, 0, NULL, 0);
  if (!error) error = add(batch, CLUSREG_CREATE_KEY, application, 0, NULL, 0);
  if (!error) error = add_text(batch, "Title", "Stock of the warehouse");
  if (!error) error = add_number(batch, "Port", 4711);
  if (!error) error = add_number(batch, "Generation", 1);
  if (!error) error = add(batch, CLUSREG_CREATE_KEY, servers, 0, NULL, 0);
  if (!error) error = add_text(batch, "First", "10.0.0.21");
  if (!error) error = add_text(batch, "Second", "10.0.0.22");
  return error;
}

/* The batch is gone after it is closed, whether it is committed or not. */
static bool write_settings(HKEY root, Failure *failure) {
  HREGBATCH batch;
  if (fails(failure, "ClusterRegCreateBatch", ClusterRegCreateBatch(root, &batch))) return false;
  if (fails(failure, "ClusterRegBatchAddCommand", add_settings(batch))) {
    ClusterRegCloseBatch(batch, FALSE, NULL);
    return false;
  }
  return !fails(failure, "ClusterRegCloseBatch", ClusterRegCloseBatch(batch, TRUE, &failure->command));
}

/* ---- reading: a batch of reads, all of them at one moment ---------------------------------------------------------- */

static LONG add_read(HREGREADBATCH batch, const char *key, const char *value) {
  WCHAR *wide_key = to_utf16(key), *wide_value = to_utf16(value);
  const LONG error = ClusterRegReadBatchAddCommand(batch, wide_key, wide_value);
  free(wide_value);
  free(wide_key);
  return error;
}

/* One answer for each read, in their order; what cannot be read says why. */
static bool show_replies(HREGREADBATCHREPLY reply, Failure *failure) {
  static const char *const headings[] = {"Key", "Value", "Data", NULL};
  CLUSTER_READ_BATCH_COMMAND answer;
  Table table;
  LONG error;
  table_begin(&table, headings);
  while ((error = ClusterRegReadBatchReplyNextCommand(reply, &answer)) == ERROR_SUCCESS) {
    table_add(&table, to_utf8(answer.wzSubkeyName));
    table_add(&table, to_utf8(answer.wzValueName));
    table_add(&table, answer.Command == CLUSREG_READ_ERROR
                          ? describe_error(answer.dwOptions)
                          : value_text(answer.dwOptions, answer.lpData, answer.cbData));
  }
  printf("\nRead at one moment\n");
  table_end(&table);
  return error == ERROR_NO_MORE_ITEMS || !fails(failure, "ClusterRegReadBatchReplyNextCommand", error);
}

static bool read_settings(HKEY root, Failure *failure) {
  HREGREADBATCH batch;
  HREGREADBATCHREPLY reply;
  LONG error;
  bool shown;
  if (fails(failure, "ClusterRegCreateReadBatch", ClusterRegCreateReadBatch(root, &batch))) return false;
  error = add_read(batch, application, "Title");
  if (!error) error = add_read(batch, application, "Port");
  if (!error) error = add_read(batch, servers, "Second");
  if (!error) error = add_read(batch, servers, "Third");
  if (fails(failure, "ClusterRegReadBatchAddCommand", error)) {
    ClusterRegCloseReadBatch(batch, NULL);
    return false;
  }
  if (fails(failure, "ClusterRegCloseReadBatch", ClusterRegCloseReadBatch(batch, &reply))) return false;
  shown = show_replies(reply, failure);
  ClusterRegCloseReadBatchReply(reply);
  return shown;
}

/* ---- a key and all its values -------------------------------------------------------------------------------------- */

static bool list_values(HKEY key, Failure *failure) {
  static const char *const headings[] = {"Value", "Data", NULL};
  KeyValue value;
  Table table;
  DWORD index, error;
  key_value_begin(&value);
  table_begin(&table, headings);
  for (index = 0; (error = read_key_value(key, index, &value)) == ERROR_SUCCESS; ++index) {
    table_add(&table, to_utf8(value.name));
    table_add(&table, value_text(value.type, value.data, value.size));
  }
  printf("\n%s (%lu)\n", application, (unsigned long)index);
  table_end(&table);
  key_value_end(&value);
  return error == ERROR_NO_MORE_ITEMS || !fails(failure, "ClusterRegEnumValue", (LONG)error);
}

static bool list_settings(HKEY root, Failure *failure) {
  WCHAR *path = to_utf16(application);
  HKEY key;
  bool listed;
  const LONG error = ClusterRegOpenKey(root, path, KEY_READ, &key);
  free(path);
  if (fails(failure, "ClusterRegOpenKey", error)) return false;
  listed = list_values(key, failure);
  ClusterRegCloseKey(key);
  return listed;
}

/* A key is deleted when nothing is below it. */
static bool delete_settings(HKEY root, Failure *failure) {
  const char *const paths[] = {servers, application};
  size_t i;
  for (i = 0; i < sizeof paths / sizeof *paths; ++i) {
    WCHAR *path = to_utf16(paths[i]);
    const LONG error = ClusterRegDeleteKey(root, path);
    free(path);
    if (fails(failure, "ClusterRegDeleteKey", error)) return false;
  }
  printf("\nDeleted.\n");
  return true;
}

/* ---- all of it ----------------------------------------------------------------------------------------------------- */

static bool play(HCLUSTER cluster, bool keep, Failure *failure) {
  bool done;
  HKEY root = GetClusterKey(cluster, KEY_ALL_ACCESS);
  if (!root) return !fails(failure, "GetClusterKey", (LONG)GetLastError());
  done = write_settings(root, failure);
  if (done) printf("Written in one batch.\n");
  done = done && read_settings(root, failure) && list_settings(root, failure) && (keep || delete_settings(root, failure));
  ClusterRegCloseKey(root);
  return done;
}

static int report(const Failure *failure) {
  char *error = describe_error(failure->error);
  fflush(stdout);
  fprintf(stderr, "registry_example: %s: ", failure->function);
  if (failure->command >= 0) fprintf(stderr, "command %d: ", failure->command);
  fprintf(stderr, "%s\n", error);
  free(error);
  if (failure->error == ERROR_CLUSTER_DATABASE_UPDATE_CONDITION_FAILED) {
    fprintf(stderr, "The key '%s' already exists; nothing was written.\n", application);
    return ExitThere;
  }
  if (failure->error == EPT_S_NOT_REGISTERED) fputs("Hint: name a cluster, registry_example NAME.\n", stderr);
  return ExitFailed;
}

static int run(const char *name, bool keep) {
  Failure failure = {NULL, ERROR_SUCCESS, -1};
  WCHAR *wide = to_utf16(name);
  HCLUSTER cluster = OpenCluster(wide);
  bool done = cluster || !fails(&failure, "OpenCluster", (LONG)GetLastError());
  free(wide);
  done = done && play(cluster, keep, &failure);
  if (cluster) CloseCluster(cluster);
  return done ? ExitDone : report(&failure);
}

int main(int argc, char **argv) {
  const char *name = NULL;
  bool keep = false;
  int i;
  text_begin(&argc, &argv);
  if (!check_arguments("registry_example", &argc, argv)) return ExitWrongUsage;
  if (print_version_if_asked("registry_example", argc, argv)) return text_end("registry_example", 0);
  for (i = 1; i < argc; ++i) {
    if (is_help_option(argv[i])) {
      fputs(usage, stdout);
      return text_end("registry_example", ExitDone);
    }
    if (strcmp(argv[i], "--keep") == 0) {
      keep = true;
    } else if (argv[i][0] == '-' || name) {
      print_safe_line(stderr, "registry_example: %s: %s", argv[i],
                      argv[i][0] == '-' ? "unknown option" : "one cluster at most");
      fputs("Try registry_example --help\n", stderr);
      return ExitWrongUsage;
    } else {
      name = argv[i];
    }
  }
  return text_end("registry_example", run(name, keep));
}
