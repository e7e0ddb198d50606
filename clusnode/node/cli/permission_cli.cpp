#include "node/cli/cli.hpp"
#include "node/commands/allowance.hpp"

namespace clus::node {
namespace {

void declare_allow(CommandLine& line) {
  const auto options = std::make_shared<AllowOptions>();
  const auto ranges = std::make_shared<Ranges>();
  const auto dll = std::make_shared<std::optional<std::string>>();
  const auto backup = std::make_shared<std::optional<std::string>>();
  CLI::App& command = line.add(
      "allow", "Add a resource, role, DLL, addresses or names to this machine's allowlist", [=](const Files& files) {
        if (*dll)
          allow_dll(files, **dll, *options);
        else if (*backup)
          allow_saved(files, BackupReader(**backup).source().allowlist, *options);
        else if (ranges->empty())
          allow_resource(files, *options);
        else
          allow_ranges(files, *ranges, options->is_dry_run);
        const bool is_served = exists(files.settings()) && ProcessLock::holder(files.daemon_lock());
        if (is_served && !options->is_dry_run) add_runner(files);
        return 0;
      });
  CLI::Option* const resource = command.add_option("resource", options->resource, "Resource name or ID");
  command.add_flag("--role", options->is_role, "Treat the name as a role (group), and allow all its resources")
      ->needs(resource);
  command
      .add_option("--cluster", options->cluster, "Cluster that contains the resource (default: this machine's cluster)")
      ->needs(resource);
  command
      .add_option_function<std::string>(
          "--user", [options](const std::string& user) { options->user = user; },
          "User to run the application as (default: nobody)")
      ->needs(resource);
  CLI::Option* const declaration = command.add_flag("--ends-with-processes", options->ends_with_processes,
                                                    "Declare that killing the program loses no data and leaves nothing "
                                                    "(such as a mount) behind, so that it needs no fencing");
  command.add_flag("-y,--yes", options->is_confirmed, "Do not prompt for confirmation");
  command.add_flag("--dry-run", options->is_dry_run, "Show what would be allowed without changing the allowlist");
  declare_ranges(command, *ranges);
  resource->excludes("--addresses", "--names");
  command
      .add_option_function<std::string>(
          "--resource-dll", [dll](const std::string& mapping) { *dll = mapping; },
          "Allow this shared library to run resources of TYPE as root")
      ->type_name("TYPE=FILE")
      ->excludes(resource)
      ->excludes("--addresses", "--names");
  command
      .add_option_function<std::string>(
          "--from-backup", [backup](const std::string& file) { *backup = file; },
          "Add the allowlist entries from this backup")
      ->type_name("FILE")
      ->excludes(resource)
      ->excludes("--addresses", "--names", "--resource-dll");
  declaration->excludes("--addresses", "--names", "--from-backup");
  command.callback([resource, ranges, dll, backup] {
    if (resource->empty() && ranges->empty() && !*dll && !*backup)
      throw CLI::RequiredError("A resource, --resource-dll, --from-backup, --addresses or --names");
  });
}

void declare_disallow(CommandLine& line) {
  const auto ids = std::make_shared<std::vector<std::string>>();
  const auto ranges = std::make_shared<Ranges>();
  CLI::App& command =
      line.add("disallow", "Remove entries from this machine's allowlist", [ids, ranges](const Files& files) {
        disallow(files, *ids, *ranges);
        return 0;
      });
  command.add_option("id", *ids, "Entry IDs from \"clusnode allowed\", such as unit/nginx.service");
  declare_ranges(command, *ranges);
  command.require_option();
}

}  // namespace

void declare_ranges(CLI::App& command, Ranges& ranges) {
  command
      .add_option("--addresses", ranges.addresses,
                  "Resource IP addresses: an address, FIRST-LAST or a subnet (repeatable)")
      ->type_name("RANGE")
      ->allow_extra_args(false);
  command.add_option("--names", ranges.names, "Resource network names; * and ? are wildcards (repeatable)")
      ->type_name("PATTERN")
      ->allow_extra_args(false);
}

void declare_permissions(CommandLine& line) {
  declare_allow(line);
  line.add("allowed", "Show this machine's allowlist", [](const Files& files) {
    show_allowed(files);
    return 0;
  });
  declare_disallow(line);
}

}  // namespace clus::node
