// The entry point of the clusnode command. See docs/operations/deploy.md.
#include <sys/stat.h>

#include <iostream>

#include "base/text.hpp"
#include "node/cli/cli.hpp"
#include "node/cli/help_format.hpp"
#include "node/refusal.hpp"
#include "node/runner/ipmi_password.hpp"
#include "node/site/fallback_addresses.hpp"
#include "program_version.h"

namespace {

// Returns the arguments in reverse order, as CLI11 expects. Replaces "/?" with "--help" unless it is an option's value.
std::vector<std::string> arguments_for(const CLI::App& app, int argc, char** argv) {
  std::vector<std::string> arguments(argv + 1, argv + argc);
  const CLI::App* command = &app;
  for (std::size_t at = 0; at < arguments.size() && arguments[at] != "--"; ++at) {
    std::string& argument = arguments[at];
    if (argument == "/?") {
      argument = "--help";
    } else if (argument.starts_with('-')) {
      const CLI::Option* option = command->get_option_no_throw(argument);
      if (!option) option = app.get_option_no_throw(argument);
      if (option && option->get_items_expected_min() > 0) ++at;
    } else {
      const auto named = command->get_subcommands([&](const CLI::App* each) { return each->check_name(argument); });
      if (!named.empty()) command = named.front();
    }
  }
  return {arguments.rbegin(), arguments.rend()};
}

void add_examples(CLI::App& app) {
  for (const std::string example :
       {"init --address 10.0.0.11", "join 10.0.0.11 --address 10.0.0.12", "leave node3", "backup site.backup",
        "restore site.backup", "certificate monitor --read-only --days 90", "revoke monitor",
        "allow App --user www-data", "disallow unit/nginx.service", "confirm-off node3", "test-fence node3"})
    app.get_subcommand(example.substr(0, example.find(' ')))
        ->footer("Example:\n  clusnode " + example + "\n\n" + app.get_footer());
}

}  // namespace

int main(int argc, char** argv) {
  using namespace clus::node;
  become_ipmitool_if_asked(argv);
  ::umask(022);  // other users' programs must be able to reach the daemon's files
  CLI::App app(
      "clusnode manages a site: a set of machines that share clusters.\n"
      "On each machine, the daemon serves the cluster state and the runner starts and monitors resources.\n",
      "clusnode");
  try {
    std::string root = "/";
    app.formatter(std::make_shared<HelpFormat>());
    app.set_help_flag("-h,--help", "Show help (also /?)");
    app.set_version_flag("--version", std::string("clusnode ") + clus_version_text());
    app.require_subcommand(0, 1)->fallthrough();
    app.add_option("--root", root, "Root folder for etc, run and var (default: /)");
    app.footer(
        "Exit status: 0 succeeded, 1 failed, 2 no majority, 3 machine removed from its site,\n"
        "4 site cannot accept changes, 64 usage error.");
    CommandLine line(app);
    for (const auto declare : {declare_enrolment, declare_recovery, declare_status, declare_access, declare_permissions,
                               declare_daemon, declare_runner})
      declare(line);
    add_examples(app);

    app.parse(arguments_for(app, argc, argv));
    if (app.get_subcommands().empty()) {
      std::cerr << app.help();
      return kWrongUsage;
    }
    const Files files{weakly_canonical(absolute(Path(root)))};
    use_fallback_addresses(files);
    const int status = line.perform(app.get_subcommands().front()->get_name(), files);
    if (!std::cout.flush()) throw Refusal("The output cannot be written.");
    return status;
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? 0 : kWrongUsage;
  } catch (const std::exception& e) {
    std::cerr << "clusnode: " << clus::printable(e.what()) << '\n';
    return kFailed;
  }
}
