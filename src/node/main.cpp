// clusnode: its command line. docs/machines.md
#include <sys/stat.h>

#include <CLI/CLI.hpp>
#include <iostream>

#include "base/log.hpp"
#include "base/text.hpp"
#include "node/commands/enrolment.hpp"
#include "node/commands/launcher.hpp"
#include "node/daemon/daemon.hpp"
#include "node/host/programs.hpp"
#include "node/refusal.hpp"
#include "node/site/member.hpp"
#include "node/site/status.hpp"

namespace clus::node {
namespace {

constexpr int kFailed = 1, kNoMajority = 2, kWrongUsage = 64;

struct Options {
  std::string root = "/", machine, program, file;
  std::optional<std::string> leaver;
  Settings settings;
  int days = 3'650;
  bool foreground = false, force = false, json = false, without_member = false;
};

void declare_machine(CLI::App& command, Options& options) {
  Settings& settings = options.settings;
  command.add_option("--name", settings.self.name, "Name of this machine in the site (its host name)");
  command.add_option("--address", settings.self.host,
                     "Host name or address at which the others reach it (its host name)");
  command.add_option("--port", settings.self.port, "Port of the daemon; etcd takes the next two (3343)")
      ->check(CLI::Range(1, 65'533));
  command.add_option("--listen", settings.listen, "The one numeric address to listen on (all)");
  command.add_option("--group", settings.group, "Only users of this group may use the site (all users)");
  command.add_option("--etcd", settings.etcd, "The etcd program (the one in the PATH)");
  command.add_flag("--foreground", options.foreground, "Go on as the daemon, as a container does");
}

void declare(CLI::App& app, Options& options) {
  app.set_version_flag("--version", "clusnode " CLUSAPI_VERSION_TEXT);
  app.require_subcommand(0, 1)->fallthrough();
  app.add_option("--root", options.root, "Keep etc, run and var below this folder");

  CLI::App* command = app.add_subcommand("init", "Make a new site of this machine, and start its daemon");
  declare_machine(*command, options);
  command->add_option("--voters", options.settings.roster.wanted_voters, "So many machines get a vote (3)")
      ->check(CLI::IsMember({3, 5, 7}));

  command = app.add_subcommand("join", "Join the site whose key is in /etc/clusapi/site.key, and start the daemon");
  command->add_option("machine", options.machine, "Any machine of the site: HOST or HOST:PORT")->required();
  declare_machine(*command, options);

  command = app.add_subcommand("leave", "Take this machine, or a lost one, out of the site");
  CLI::Option* const named = command->add_option_function<std::string>(
      "machine", [&](const std::string& name) { options.leaver = name; }, "Its name (this machine)");
  command->add_flag("--force", options.force, "Delete this machine's part of the site without asking the others")
      ->excludes(named);

  app.add_subcommand("status", "Show the machines, the voters and the leader")
      ->add_flag("--json", options.json, "As JSON");

  command = app.add_subcommand("certificate", "Write a certificate for a program elsewhere");
  command->add_option("name", options.program, "Whom it is for")->required();
  command->add_option("--output", options.file, "A new file; - is standard output (NAME.pem)");
  command->add_option("--days", options.days, "So long it is valid (3650)")->check(CLI::Range(1, 36'500));

  app.add_subcommand("start", "Start the daemon: by systemd, or else in the background");
  app.add_subcommand("stop", "Stop the daemon");
  app.add_subcommand("run", "Run the daemon in the foreground")
      ->add_flag("--without-member", options.without_member, "Leave etcd to \"clusnode member\"");
  app.add_subcommand("member", "Run the etcd member alone, as its systemd unit does");
  app.footer("Exit status: 0 done, 1 failed, 2 no majority, 3 the machine was taken out of its site, 64 wrong usage.");
}

int run(const Files& files, bool runs_member) {
  std::error_code without_file;
  create_directories(files.log().parent_path(), without_file);
  (void)log::open({.file = files.log(), .console = log::Level::Info});
  try {
    return run_daemon(files, runs_member);
  } catch (const std::exception& e) {
    log::error(e.what());
    return kFailed;
  }
}

int serve(const Files& files, const Options& options) {
  if (options.foreground) return run(files, true);
  start_daemon(files);
  if (await_service(files)) return 0;
  std::cerr << "clusnode: The daemon runs, but reaches no majority yet. See \"clusnode status\".\n";
  return kNoMajority;
}

void write_certificate(const Files& files, const Options& options) {
  const std::string text = program_certificate(must(net::read_site_keys(files.site_key())), options.program,
                                               std::chrono::days(options.days));
  if (options.file == "-") {
    std::cout << text;
    return;
  }
  const Path file = options.file.empty() ? options.program + ".pem" : options.file;
  if (exists(file)) throw Refusal(file.string() + " is there already. Delete it, or choose another --output.");
  std::vector<std::string> machines;
  for (const Machine& each : load_settings(files).roster.machines)
    machines.push_back(net::text_of({each.host, each.port}));
  write_file(file, text, 0600);
  std::cout << "Whoever has " << printable(file.string())
            << " may change every cluster of the site. A configuration beside it says:\n"
            << R"({"engine": "clusnode", "clusnode": {"machines": )" << nlohmann::json(machines)
            << R"(, "certificate": )" << nlohmann::json(file.filename().string()) << "}}\n";
}

int perform(const std::string& command, const Options& options) {
  const Files files{weakly_canonical(absolute(Path(options.root)))};
  if (command == "init") {
    found_site(files, options.settings);
    return serve(files, options);
  }
  if (command == "join") {
    const auto other = config::parse_endpoint(options.machine);
    if (!other) throw Refusal("\"" + options.machine + "\" is no machine. Expected HOST, HOST:PORT or [IPv6]:PORT.");
    join_site(files, options.settings, *other);
    return serve(files, options);
  }
  if (command == "status") {
    const SiteStatus status = ask_status(files);
    std::cout << (options.json ? nlohmann::json(status).dump(2) + '\n' : status_text(status));
    return status.majority ? 0 : kNoMajority;
  }
  if (command == "run") return run(files, !options.without_member);
  if (command == "member") {
    if (const Settings settings = load_settings(files); settings.self.votes) become(prepare_member(files, settings));
  } else if (command == "certificate") {
    write_certificate(files, options);
  } else if (command == "start") {
    start_daemon(files);
  } else if (command == "stop") {
    stop_daemon(files);
  } else if (options.force) {
    forget_site(files);
  } else if (options.leaver) {
    remove_machine(files, *options.leaver);
  } else {
    leave_site(files);
  }
  return 0;
}

}  // namespace
}  // namespace clus::node

int main(int argc, char** argv) {
  using namespace clus::node;
  ::umask(022);  // programs of other users have to find the daemon
  Options options;
  CLI::App app("Makes machines a site, whose programs share their clusters.", "clusnode");
  try {
    declare(app, options);
    app.parse(argc, argv);
    if (app.get_subcommands().empty()) {
      std::cerr << app.help();
      return kWrongUsage;
    }
    const int status = perform(app.get_subcommands().front()->get_name(), options);
    if (!std::cout.flush()) throw Refusal("The output cannot be written.");
    return status;
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? 0 : kWrongUsage;
  } catch (const std::exception& e) {
    std::cerr << "clusnode: " << clus::printable(e.what()) << '\n';
    return kFailed;
  }
}
