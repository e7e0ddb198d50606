// clusnode: its command line. docs/operations/deploy.md
#include <sys/stat.h>

#include <iostream>

#include "base/text.hpp"
#include "node/cli/cli.hpp"
#include "node/refusal.hpp"
#include "program_version.h"

namespace {

// Returns the arguments in reverse order, as CLI11 takes them, with "--help" for "/?" wherever an option is allowed.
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

}  // namespace

int main(int argc, char** argv) {
  using namespace clus::node;
  ::umask(022);  // programs of other users have to find the daemon
  CLI::App app("Makes machines a site, whose programs share their clusters.", "clusnode");
  try {
    std::string root = "/";
    app.set_version_flag("--version", std::string("clusnode ") + clus_version_text());
    app.require_subcommand(0, 1)->fallthrough();
    app.add_option("--root", root, "Keep etc, run and var below this folder");
    app.footer(
        "Exit status: 0 done, 1 failed, 2 no majority, 3 the machine was taken out of its site, 4 changes fail, "
        "64 wrong usage.");
    CommandLine line(app);
    for (const auto declare : {declare_enrolment, declare_recovery, declare_status, declare_access, declare_permissions,
                               declare_daemon, declare_runner})
      declare(line);

    app.parse(arguments_for(app, argc, argv));
    if (app.get_subcommands().empty()) {
      std::cerr << app.help();
      return kWrongUsage;
    }
    const int status =
        line.perform(app.get_subcommands().front()->get_name(), {weakly_canonical(absolute(Path(root)))});
    if (!std::cout.flush()) throw Refusal("The output cannot be written.");
    return status;
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? 0 : kWrongUsage;
  } catch (const std::exception& e) {
    std::cerr << "clusnode: " << clus::printable(e.what()) << '\n';
    return kFailed;
  }
}
