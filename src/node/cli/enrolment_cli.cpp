#include "node/cli/cli.hpp"
#include "node/commands/allowance.hpp"
#include "node/commands/enrolment.hpp"
#include "node/refusal.hpp"

namespace clus::node {
namespace {

struct EnrolmentOptions {
  Settings settings;
  Ranges ranges;
  std::string machine;
  std::optional<std::string> leaver;
  bool foreground = false, force = false;
};

int init(const Files& files, const EnrolmentOptions& options) {
  check_ranges(files, options.ranges);
  found_site(files, options.settings);
  allow_ranges(files, options.ranges);
  return serve(files, options.foreground);
}

int join(const Files& files, const EnrolmentOptions& options) {
  const auto other = config::parse_endpoint(options.machine);
  if (!other) throw Refusal("\"" + options.machine + "\" is no machine. Expected HOST, HOST:PORT or [IPv6]:PORT.");
  check_ranges(files, options.ranges);
  join_site(files, options.settings, *other);
  allow_ranges(files, options.ranges);
  return serve(files, options.foreground);
}

int leave(const Files& files, const EnrolmentOptions& options) {
  if (options.force)
    forget_site(files);
  else if (options.leaver)
    remove_machine(files, *options.leaver);
  else
    leave_site(files);
  return 0;
}

}  // namespace

void declare_machine(CLI::App& command, Settings& settings, bool& in_foreground) {
  command.add_option("--name", settings.self.name, "Name of this machine in the site (its host name)");
  command.add_option("--address", settings.self.host,
                     "Host name or address at which the others reach it (its host name)");
  command.add_option("--port", settings.self.port, "Port of the daemon; etcd takes the next two (3343)")
      ->check(CLI::Range(1, 65'533));
  command.add_option("--listen", settings.listen, "The one numeric address to listen on (all)");
  command.add_option("--group", settings.group, "Only users of this group may use the site (all users)");
  command.add_option("--etcd", settings.etcd, "The etcd program (the one in the PATH)");
  command.add_flag("--foreground", in_foreground, "Go on as the daemon, as a container does");
}

void declare_voters(CLI::App& command, Settings& settings, const std::string& by_default) {
  command.add_option("--voters", settings.roster.wanted_voters, "So many machines get a vote (" + by_default + ")")
      ->check(CLI::IsMember({3, 5, 7}));
}

void declare_enrolment(CommandLine& line) {
  const auto options = std::make_shared<EnrolmentOptions>();
  const auto add = [&](const char* name, const char* description, auto action) -> CLI::App& {
    return line.add(name, description, [options, action](const Files& files) { return action(files, *options); });
  };

  CLI::App& founding = add("init", "Make a new site of this machine, and start its daemon", init);
  declare_machine(founding, options->settings, options->foreground);
  declare_voters(founding, options->settings, "3");
  declare_ranges(founding, options->ranges);

  CLI::App& joining = add("join", "Join the site whose key is in /etc/clusapi/site.key, and start the daemon", join);
  joining.add_option("machine", options->machine, "Any machine of the site: HOST or HOST:PORT")->required();
  declare_machine(joining, options->settings, options->foreground);
  declare_ranges(joining, options->ranges);

  line.add("vote", "Give this machine a vote that is free", [](const Files& files) {
    take_free_vote(files);
    return 0;
  });

  CLI::App& leaving = add("leave", "Take this machine, or a lost one, out of the site", leave);
  CLI::Option* const named = leaving.add_option_function<std::string>(
      "machine", [options](const std::string& name) { options->leaver = name; }, "Its name (this machine)");
  leaving.add_flag("--force", options->force, "Delete this machine's part of the site without asking the others")
      ->excludes(named);
}

}  // namespace clus::node
