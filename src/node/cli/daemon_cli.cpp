#include <iostream>

#include "base/log.hpp"
#include "node/cli/cli.hpp"
#include "node/commands/launcher.hpp"
#include "node/commands/steps.hpp"
#include "node/daemon/life.hpp"
#include "node/host/system_user.hpp"
#include "node/refusal.hpp"
#include "node/site/supervisor.hpp"

namespace clus::node {
namespace {

// Also what fails before root is given up belongs into the log.
void log_failure(const Files& files, const std::string& failure) {
  try {
    if (is_root_of_system(files) && exists(files.settings())) leave_root(files);
  } catch (const Refusal&) {  // the first failure is the one to tell
  }
  open_log_file(files);
  log::error(failure);
}

int run(const Files& files, bool runs_member) {
  (void)log::open({.file = {}, .console = log::Level::Info});
  try {
    refuse_if_unfinished(files);
    return run_daemon(files, runs_member);
  } catch (const std::exception& e) {
    log_failure(files, e.what());
    return kFailed;
  }
}

int member(const Files& files) {
  const Settings settings = load_joined(files);
  if (!settings.self.votes) return 0;
  const net::SiteKeys keys = must(net::read_site_keys(files.site_key()));
  leave_root(files);
  return run_member(files, settings, keys);
}

}  // namespace

int serve(const Files& files, bool in_foreground) {
  if (in_foreground) return run(files, true);
  start_daemon(files);
  if (await_service(files)) return 0;
  std::cerr << "clusnode: The daemon runs, but reaches no majority yet. See \"clusnode status\".\n";
  return kNoMajority;
}

void declare_daemon(CommandLine& line) {
  line.add("start", "Start the daemon: by systemd, or else in the background", [](const Files& files) {
    refuse_if_unfinished(files);
    start_daemon(files);
    return 0;
  });
  line.add("stop", "Stop the daemon", [](const Files& files) {
    stop_daemon(files);
    return 0;
  });
  const auto without_member = std::make_shared<bool>();
  line.add("run", "Run the daemon in the foreground",
           [without_member](const Files& files) { return run(files, !*without_member); })
      .add_flag("--without-member", *without_member, "Leave etcd to \"clusnode member\"");
  line.add("member", "Run the etcd member alone, as its systemd unit does", member);
  line.add("prepare", "Make the system user and its folders, as the package and the units do", [](const Files& files) {
    prepare_machine(files);
    return 0;
  });
}

}  // namespace clus::node
