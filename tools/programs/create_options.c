#include "create_options.h"

#include <stdlib.h>
#include <string.h>

#include "help_option.h"

static const char usage[] =
    "Create a cluster and show the progress.\n"
    "Without --name, --node and --ip, creates DEMO with NODE1, NODE2, NODE3 and address 10.0.0.10/24.\n"
    "\n"
    "Usage:\n"
    "  create_cluster [--name NAME --node NODE... [--ip ADDRESS/PREFIX]...] [--distributed] [--json]\n"
    "\n"
    "  --name NAME          cluster name\n"
    "  --node NODE          host name or DNS name of a node (repeatable or comma-separated)\n"
    "  --ip ADDRESS/PREFIX  IPv4 or IPv6 address of the cluster (repeatable or comma-separated)\n"
    "  --distributed        use a distributed network name; --ip then only selects the networks\n"
    "  --json               print each progress report and the result as a JSON object\n"
    "  --help, /?           show help\n"
    "  --version            print the version\n"
    "\n"
    "Example:\n"
    "  create_cluster --name C1 --node N1,N2 --ip 10.0.0.10/24\n"
    "\n"
    "Exit status: 0 created, 1 failed, 2 created with warnings, 64 usage error.\n";

void print_create_usage(FILE *file) { fputs(usage, file); }

static bool wrong(const char *what, const char *option) {
  print_safe_line(stderr, "create_cluster: %s: %s", option, what);
  fputs("Try create_cluster --help\n", stderr);
  return false;
}

static void add_node(CreateOptions *options, const char *name) {
  options->nodes = reallocate((void *)options->nodes, (options->node_count + 1) * sizeof *options->nodes);
  options->nodes[options->node_count++] = to_utf16(name);
}

/* Whether the address is one is the library's to say. */
static bool add_address(CreateOptions *options, const char *text) {
  const char *slash = strchr(text, '/');
  char *end = NULL;
  const unsigned long prefix = slash ? strtoul(slash + 1, &end, 10) : 0;
  CLUSTER_IP_ENTRY *entry;
  char *address;
  if (!slash || slash == text || slash[1] < '0' || slash[1] > '9' || *end || prefix > 128) return false;
  options->addresses = reallocate(options->addresses, (options->address_count + 1) * sizeof *options->addresses);
  entry = &options->addresses[options->address_count++];
  address = format_text("%.*s", (int)(slash - text), text);
  entry->lpszIpAddress = to_utf16(address);
  entry->dwPrefixLength = (DWORD)prefix;
  free(address);
  return true;
}

static bool add_all(CreateOptions *options, const char *option, const char *list) {
  char *item = next_item(&list);
  bool right = item || wrong("needs a value", option);
  while (item) {
    if (strcmp(option, "--node") == 0)
      add_node(options, item);
    else if (right && !add_address(options, item))
      right = wrong("is not ADDRESS/PREFIX", item);
    free(item);
    item = next_item(&list);
  }
  return right;
}

static bool read_value(CreateOptions *options, const char *option, const char *value) {
  if (!value) return wrong("needs a value", option);
  if (strcmp(option, "--name") != 0) return add_all(options, option, value);
  if (options->name) return wrong("is given twice", option);
  options->name = to_utf16(value);
  return true;
}

static bool takes_value(const char *option) {
  return strcmp(option, "--name") == 0 || strcmp(option, "--node") == 0 || strcmp(option, "--ip") == 0;
}

static bool complete(CreateOptions *options) {
  if (options->help) return true;
  if (!options->name && options->node_count == 0 && options->address_count == 0) {
    options->name = to_utf16("DEMO");
    add_node(options, "NODE1");
    add_node(options, "NODE2");
    add_node(options, "NODE3");
    return add_address(options, "10.0.0.10/24");
  }
  if (!options->name) return wrong("is missing", "--name");
  if (options->node_count == 0) return wrong("is missing", "--node");
  return true;
}

bool read_create_options(int argc, char **argv, CreateOptions *options) {
  int i;
  memset(options, 0, sizeof *options);
  for (i = 1; i < argc; ++i) {
    if (strcmp(argv[i], "--json") == 0) {
      options->json = true;
    } else if (strcmp(argv[i], "--distributed") == 0) {
      options->distributed = true;
    } else if (is_help_option(argv[i])) {
      options->help = true;
    } else if (takes_value(argv[i])) {
      const char *option = argv[i];
      if (!read_value(options, option, i + 1 < argc ? argv[++i] : NULL)) return false;
    } else {
      return wrong("is not an option", argv[i]);
    }
  }
  return complete(options);
}

void free_create_options(CreateOptions *options) {
  size_t i;
  for (i = 0; i < options->node_count; ++i) free((void *)options->nodes[i]);
  for (i = 0; i < options->address_count; ++i) free((void *)options->addresses[i].lpszIpAddress);
  free((void *)options->nodes);
  free(options->addresses);
  free(options->name);
}
