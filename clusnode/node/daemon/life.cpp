#include "node/daemon/life.hpp"

#include <sys/resource.h>

#include <csignal>

#include "base/log.hpp"
#include "node/daemon/daemon.hpp"
#include "node/host/programs.hpp"
#include "node/host/service_manager.hpp"
#include "node/host/system_user.hpp"
#include "node/refusal.hpp"
#include "node/site/etcd_admin.hpp"
#include "node/site/etcd_failure.hpp"
#include "node/site/standing.hpp"
#include "node/site/status.hpp"
#include "node/site/supervisor.hpp"
#include "runner/processes/priority.hpp"

namespace clus::node {
namespace {

void allow_many_connections() {
  rlimit files{};
  if (::getrlimit(RLIMIT_NOFILE, &files) != 0) return;
  files.rlim_cur = files.rlim_max;
  ::setrlimit(RLIMIT_NOFILE, &files);
}

// Returns whether a "clusnode vote" was interrupted, and publishes or clears that error for "clusnode status".
// `is_told` is the previous result.
bool tell_unfinished_vote(const Files& files, bool is_told) {
  const bool is_unfinished = is_vote_unfinished(files);
  if (is_unfinished == is_told) return is_told;
  publish_trouble(files, is_unfinished ? kUnfinishedVote : "");
  if (is_unfinished) log::error(kUnfinishedVote);
  return is_unfinished;
}

// Sends readiness and watchdog notifications to systemd. Queries the daemon's socket first, as a program would, so that
// a hung daemon sends none.
class HealthReporter {
 public:
  HealthReporter(const Files& files, const ServiceManager& manager) : socket_(files.socket()), manager_(manager) {}

  bool is_starting() const { return is_starting_; }

  void look() {
    const auto now = std::chrono::steady_clock::now();
    const auto watchdog = manager_.watchdog();
    if (!is_starting_ && (!watchdog || now < told_ + *watchdog / kSignsPerWatchdog)) return;
    const auto report = ask();
    if (!report || (is_starting_ && !report->is_alive && now < told_ + kWaitForMajority)) return;
    manager_.tell(std::exchange(is_starting_, false) ? "READY=1" : "WATCHDOG=1");
    told_ = now;
  }

 private:
  static constexpr int kSignsPerWatchdog = 6;
  // Report readiness after this long even without a majority, so that booting continues.
  static constexpr std::chrono::seconds kWaitForMajority{10};

  std::optional<Report> ask() const {
    try {
      return ask_json({.socket = socket_}, kReportTarget).get<Report>();
    } catch (const std::exception&) {
      return std::nullopt;
    }
  }

  const Path socket_;
  const ServiceManager& manager_;
  bool is_starting_ = manager_.listens();
  std::chrono::steady_clock::time_point told_ = std::chrono::steady_clock::now();
};

}  // namespace

void open_log_file(const Files& files) {
  if (is_root_of_system(files)) return;
  std::error_code without_file;
  create_directories(files.log().parent_path(), without_file);
  (void)log::open({.file = files.log()});
}

int run_daemon(const Files& files, bool runs_member) {
  const Settings settings = load_settings(files);
  const ProcessLock lock(files.daemon_lock(), "The daemon is already running on this machine.");
  const net::SiteKeys keys = must(net::read_site_keys(files.site_key()));
  sigset_t ends;
  ::sigemptyset(&ends);
  for (const int signal : {SIGTERM, SIGINT}) ::sigaddset(&ends, signal);
  ::pthread_sigmask(SIG_BLOCK, &ends, nullptr);
  std::signal(SIGPIPE, SIG_IGN);
  allow_many_connections();
  const ServiceManager manager;
  open_to_programs(files, settings, keys);
  if (is_root_of_system(files)) runner::raise_process_priority(runner::Priority::Leases);
  leave_root(files);
  open_log_file(files);

  Supervisor supervisor(files, settings, keys);
  const std::unique_ptr<Daemon> daemon = open_daemon(files, settings, keys);
  log::info("The daemon of " + settings.self.name + " listens on port " + std::to_string(settings.self.port) + ".");
  const timespec second{1, 0}, moment{0, 50'000'000};
  bool is_vote_told = false;
  for (HealthReporter reporter(files, manager); !daemon->is_dismissed();) {
    if (!settings.self.votes) is_vote_told = tell_unfinished_vote(files, is_vote_told);
    if (runs_member && has_vote(files, settings)) supervisor.look();
    reporter.look();
    if (::sigtimedwait(&ends, nullptr, reporter.is_starting() ? &moment : &second) < 0) continue;
    log::info("The daemon ends.");
    return 0;
  }
  return kDismissed;
}

}  // namespace clus::node
