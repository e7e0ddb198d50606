#include "node/cli/cli.hpp"
#include "node/commands/allowance.hpp"

namespace clus::node {
namespace {

void declare_allow(CommandLine& line) {
  const auto options = std::make_shared<AllowOptions>();
  const auto ranges = std::make_shared<Ranges>();
  const auto dll = std::make_shared<std::optional<std::string>>();
  CLI::App& command =
      line.add("allow", "Let this machine run a resource, or have addresses and names", [=](const Files& files) {
        if (*dll)
          allow_dll(files, **dll, *options);
        else if (ranges->empty())
          allow_resource(files, *options);
        else
          allow_ranges(files, *ranges, options->is_dry_run);
        const bool is_served = exists(files.settings()) && ProcessLock::holder(files.daemon_lock());
        if (is_served && !options->is_dry_run) add_runner(files);
        return 0;
      });
  CLI::Option* const resource = command.add_option("resource", options->resource, "Its name or id");
  command.add_option("--cluster", options->cluster, "Its cluster (that of this machine)")->needs(resource);
  command
      .add_option_function<std::string>(
          "--user", [options](const std::string& user) { options->user = user; },
          "An application runs as this user (nobody)")
      ->needs(resource);
  command
      .add_flag("--ends-with-processes", options->ends_with_processes,
                "An agent leaves nothing behind, such as a mount")
      ->needs(resource);
  command.add_flag("-y,--yes", options->is_confirmed, "Do not ask");
  command.add_flag("--dry-run", options->is_dry_run, "Only show what would be allowed");
  declare_ranges(command, *ranges);
  resource->excludes("--addresses", "--names");
  command
      .add_option_function<std::string>(
          "--resource-dll", [dll](const std::string& mapping) { *dll = mapping; },
          "This shared library runs the resources of the type, as root")
      ->type_name("TYPE=FILE")
      ->excludes(resource)
      ->excludes("--addresses", "--names");
  command.callback([resource, ranges, dll] {
    if (resource->empty() && ranges->empty() && !*dll)
      throw CLI::RequiredError("A resource, --resource-dll, --addresses or --names");
  });
}

void declare_disallow(CommandLine& line) {
  const auto ids = std::make_shared<std::vector<std::string>>();
  const auto ranges = std::make_shared<Ranges>();
  CLI::App& command = line.add("disallow", "Take back what was allowed", [ids, ranges](const Files& files) {
    disallow(files, *ids, *ranges);
    return 0;
  });
  command.add_option("id", *ids, "Entries, as \"clusnode allowed\" shows them: unit/nginx.service");
  declare_ranges(command, *ranges);
  command.require_option();
}

}  // namespace

void declare_ranges(CLI::App& command, Ranges& ranges) {
  command
      .add_option("--addresses", ranges.addresses, "Addresses for resources: one, FIRST-LAST or a subnet. Repeatable")
      ->type_name("RANGE")
      ->allow_extra_args(false);
  command.add_option("--names", ranges.names, "Network names for resources, with * and ?. Repeatable")
      ->type_name("PATTERN")
      ->allow_extra_args(false);
}

void declare_permissions(CommandLine& line) {
  declare_allow(line);
  line.add("allowed", "List what this machine may run", [](const Files& files) {
    show_allowed(files);
    return 0;
  });
  declare_disallow(line);
}

}  // namespace clus::node
