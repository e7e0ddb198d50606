#include <iostream>

#include "base/log.hpp"
#include "node/cli/cli.hpp"
#include "node/commands/allowance.hpp"
#include "node/commands/foreground.hpp"
#include "node/commands/launcher.hpp"
#include "node/commands/listed_units.hpp"
#include "node/commands/majority.hpp"
#include "node/commands/runner_launcher.hpp"
#include "node/commands/steps.hpp"
#include "node/daemon/life.hpp"
#include "node/host/system_user.hpp"
#include "node/refusal.hpp"
#include "node/site/supervisor.hpp"
#include "runner/processes/priority.hpp"

namespace clus::node {
namespace {

// Writes a failure to the daemon's log file. Switches from root to the system user first, who owns that file.
void log_failure(const Files& files, const std::string& failure) {
  try {
    if (is_root_of_system(files) && exists(files.settings())) leave_root(files);
  } catch (const Refusal&) {  // ignore this error, and report the original failure
  }
  open_log_file(files);
  log::error(failure);
}

void warn_of_mistake(const Files& files) {
  if (const std::string mistake = mistake_in_permissions(files); !mistake.empty())
    std::cerr << "clusnode: No resource can start on this machine. " << mistake << '\n';
}

struct RunOptions {
  bool without_member = false, without_runner = false;
};

// Implements "clusnode run": runs the daemon, etcd and the resource runner in the foreground. --without-member omits
// etcd and also the runner, which must not inherit the sandbox of the daemon's systemd unit.
int run(const Files& files, const RunOptions& options) {
  (void)log::open({.file = {}, .console = log::Level::Info});
  try {
    refuse_if_unfinished(files);
    if (options.without_member || options.without_runner || !exists(files.permissions()))
      return run_daemon(files, !options.without_member);
    warn_of_mistake(files);
    return run_daemon_and_runner(files);
  } catch (const std::exception& e) {
    log_failure(files, e.what());
    return kFailed;
  }
}

int member(const Files& files) {
  const Settings settings = load_joined(files);
  if (!settings.self.votes) return 0;
  const net::SiteKeys keys = must(net::read_site_keys(files.site_key()));
  if (is_root_of_system(files)) runner::raise_process_priority(runner::Priority::Leases);
  leave_root(files);
  return run_member(files, settings, keys);
}

}  // namespace

int serve(const Files& files, bool in_foreground) {
  if (in_foreground) return run(files, {});
  start_daemon(files);
  const bool serves = await_service(files, std::chrono::seconds(30));
  warn_of_mistake(files);
  start_runner(files, serves);
  await_voters(files);
  if (serves) return 0;
  std::cerr << "clusnode: The daemon is running, but has no majority yet. See \"clusnode status\".\n";
  return kNoMajority;
}

void add_runner(const Files& files) {
  if (!exists(files.permissions())) return;
  const bool serves = await_service(files, std::chrono::seconds(10));
  warn_of_mistake(files);
  start_runner(files, serves);
  await_voters(files);
  if (!serves) say("The runner starts resources when the site has a majority.");
}

void declare_yes(CLI::App& command, bool& is_confirmed) {
  command.add_flag("--yes", is_confirmed, "Do not ask for confirmation if the site would lose its majority");
}

void declare_daemon(CommandLine& line) {
  line.add("start", "Start the daemon and the runner, using systemd if available", [](const Files& files) {
    refuse_if_unfinished(files);
    start_daemon(files);
    lock_and_sync_listed_units(files);
    add_runner(files);
    return 0;
  });
  const auto is_confirmed = std::make_shared<bool>();
  const auto stop = [is_confirmed](const Files& files) {
    confirm_loss_of_majority(files, *is_confirmed);
    stop_daemon(files);
    report_stopped_voter(files);
    return 0;
  };
  declare_yes(line.add("stop", "Stop the runner, its resources and the daemon", stop), *is_confirmed);
  line.add("restart", "Restart the daemon without stopping resources", [](const Files& files) {
    refuse_if_unfinished(files);
    restart_daemon(files);
    return 0;
  });
  const auto options = std::make_shared<RunOptions>();
  CLI::App& running = line.add("run", "Run the daemon and the runner in the foreground",
                               [options](const Files& files) { return run(files, *options); });
  running.add_flag("--without-member", options->without_member,
                   "Do not start etcd or the runner (they have their own systemd units)");
  running.add_flag("--without-runner", options->without_runner,
                   "Do not start the runner (start it with \"clusnode runner\")");
  line.add("member", "Run only the etcd member (used by systemd)", member);
  line.add("prepare", "Create the system user and its folders (used by the package and systemd)",
           [](const Files& files) {
             prepare_machine(files);
             return 0;
           });
}

}  // namespace clus::node
