#include <iostream>

#include "base/log.hpp"
#include "node/cli/cli.hpp"
#include "node/commands/launcher.hpp"
#include "node/daemon/life.hpp"
#include "node/refusal.hpp"
#include "node/site/supervisor.hpp"

namespace clus::node {
namespace {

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
  line.add("member", "Run the etcd member alone, as its systemd unit does", [](const Files& files) {
    const Settings settings = load_settings(files);
    return settings.self.votes ? run_member(files, settings, must(net::read_site_keys(files.site_key()))) : 0;
  });
}

}  // namespace clus::node
