#include "node/daemon/life.hpp"

#include <sys/resource.h>

#include <csignal>

#include "base/log.hpp"
#include "node/daemon/daemon.hpp"
#include "node/host/programs.hpp"
#include "node/refusal.hpp"
#include "node/site/supervisor.hpp"

namespace clus::node {
namespace {

void allow_many_connections() {
  rlimit files{};
  if (::getrlimit(RLIMIT_NOFILE, &files) != 0) return;
  files.rlim_cur = files.rlim_max;
  ::setrlimit(RLIMIT_NOFILE, &files);
}

}  // namespace

int run_daemon(const Files& files, bool runs_member) {
  const Settings settings = load_settings(files);
  const ProcessLock lock(files.daemon_lock(), "The daemon of this machine runs already.");
  const net::SiteKeys keys = must(net::read_site_keys(files.site_key()));
  sigset_t ends;
  ::sigemptyset(&ends);
  for (const int signal : {SIGTERM, SIGINT}) ::sigaddset(&ends, signal);
  ::pthread_sigmask(SIG_BLOCK, &ends, nullptr);
  std::signal(SIGPIPE, SIG_IGN);
  allow_many_connections();
  open_to_programs(files, settings, keys);

  Supervisor supervisor(files, settings, keys);
  const std::unique_ptr<Daemon> daemon = open_daemon(files, settings, keys);
  log::info("The daemon of " + settings.self.name + " listens on port " + std::to_string(settings.self.port) + ".");
  for (const timespec second{1, 0}; !daemon->is_dismissed();) {
    if (runs_member && settings.self.votes) supervisor.look();
    if (::sigtimedwait(&ends, nullptr, &second) < 0) continue;
    log::info("The daemon ends.");
    return 0;
  }
  log::error("This machine was taken out of its site. \"clusnode leave\" clears it, so that it can join again.");
  return kDismissed;
}

}  // namespace clus::node
