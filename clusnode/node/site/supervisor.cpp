#include "node/site/supervisor.hpp"

#include <algorithm>
#include <csignal>

#include "base/log.hpp"
#include "node/refusal.hpp"
#include "node/site/etcd_admin.hpp"
#include "node/site/fallback_addresses.hpp"
#include "node/site/leadership.hpp"
#include "node/site/standing.hpp"
#include "runner/network/interfaces.hpp"

namespace clus::node {
namespace {

constexpr std::chrono::seconds kLongestRestartPause{16};
constexpr std::chrono::seconds kWellAfter{5};     // after running this long, etcd counts as recovered
constexpr std::chrono::seconds kSteadyAfter{60};  // after running this long, etcd's count of exits is reset
constexpr int kEndsOfLoop = 3;

bool has_several_adapters() {
  const auto own = runner::read_interfaces();
  return own && !own->empty() && own->front().index != own->back().index;
}

}  // namespace

Supervisor::Supervisor(const Files& files, const Settings& settings, const net::SiteKeys& keys)
    : files_(files), settings_(settings), keys_(keys) {
  if (!settings.self.votes) publish_trouble(files, {});
  // Adopt an error that an earlier process has published, so that it is cleared once etcd runs.
  if (!member_trouble(files).empty()) trouble_.emplace();
}

Supervisor::~Supervisor() {
  if (!member_ || member_->has_ended()) return;
  try {
    follow_roster();
    if (const auto all = members(); settings_.self.votes && all.size() > 1) resign_leadership(all);
  } catch (const std::exception& e) {  // without a transfer, the other members hold an election
    log::debug(e.what());
  }
}

void Supervisor::look(Clock::time_point now) {
  if (proxy_) use_fallback_addresses(files_);
  if (member_) {
    if (!member_->has_ended()) return see_running(now);
    see_end(now);
  }
  if (now >= next_start_) start(now);
}

// Reloads the list of machines, because the remedy for an etcd failure depends on which other voters have the state.
void Supervisor::follow_roster() {
  try {
    const Settings stored = load_settings(files_);
    if (stored.self.id != settings_.self.id) return;
    settings_.roster = stored.roster;
    settings_.self = stored.self;
  } catch (const Refusal&) {  // keep the last known list of machines
  }
}

void Supervisor::open_proxy() {
  try {
    if (!proxy_ && (use_fallback_addresses(files_) || has_several_adapters())) proxy_.emplace();
  } catch (const std::exception& e) {
    log::warning(std::string("etcd uses only one network. ") + e.what());
  }
}

void Supervisor::start(Clock::time_point now) {
  follow_roster();
  open_proxy();
  try {
    member_.emplace(prepare_member(files_, settings_, keys_, {}, proxy_ ? proxy_->port() : 0));
    started_ = now;
  } catch (const std::exception& e) {
    report_trouble(diagnose(e.what(), files_, settings_).value_or(EtcdFailure{.cause = e.what()}));
    pause(now);
  }
}

// Handles an exit of etcd, and schedules the restart. An exit without a known cause is only logged, until it becomes a
// crash loop.
void Supervisor::see_end(Clock::time_point now) {
  const Ending ending = member_->ending();
  member_.reset();
  ++ends_;
  follow_roster();
  if (const auto known = diagnose(ending.last_words, files_, settings_))
    report_trouble(*known);
  else if (ends_ >= kEndsOfLoop)
    report_trouble(crash_loop(ending.text(), files_, settings_));
  else
    log::warning(ending.text());
  pause(now);
}

void Supervisor::see_running(Clock::time_point now) {
  if (now - started_ < kWellAfter) return;
  pause_ = {};
  if (now - started_ >= kSteadyAfter) ends_ = 0;
  if (!trouble_ || (trouble_->needs_long_run && ends_ != 0) || (trouble_->shows_with_leader && !hears_leader())) return;
  trouble_.reset();
  publish_trouble(files_, {});
  log::info("etcd is running again.");
}

void Supervisor::pause(Clock::time_point now) {
  next_start_ = now + pause_;
  pause_ = std::clamp(2 * pause_, std::chrono::seconds(1), kLongestRestartPause);
}

void Supervisor::report_trouble(const EtcdFailure& trouble) {
  if (member_trouble(files_) != trouble.text()) publish_trouble(files_, trouble.text());
  if (!trouble_ || trouble_->cause != trouble.cause) log::error(trouble.text());
  trouble_ = trouble;
}

std::vector<net::Address> Supervisor::members() const {
  const std::string identity = files_.member_identity();
  const auto tls = net::load_tls({files_.member_authorities(), identity, identity});
  return tls ? members_for_daemon(files_, settings_, *tls) : std::vector<net::Address>();
}

bool Supervisor::hears_leader() const {
  const std::vector<net::Address> all = members();
  const auto status = all.empty() ? std::nullopt : member_status(all.front());
  return status && status->has_leader;
}

int run_member(const Files& files, const Settings& settings, const net::SiteKeys& keys) {
  sigset_t ends;
  ::sigemptyset(&ends);
  for (const int signal : {SIGTERM, SIGINT}) ::sigaddset(&ends, signal);
  ::pthread_sigmask(SIG_BLOCK, &ends, nullptr);
  std::signal(SIGPIPE, SIG_IGN);
  std::error_code without_file;
  create_directories(files.log().parent_path(), without_file);
  (void)log::open({.file = files.log(), .console = log::Level::Info});

  Supervisor supervisor(files, settings, keys);
  const timespec second{1, 0};
  // Run etcd only while the machine belongs to its site. After a restore, its vote could give the old site a majority.
  while (dismissal(files).empty()) {
    supervisor.look();
    if (::sigtimedwait(&ends, nullptr, &second) >= 0) break;
  }
  return 0;
}

}  // namespace clus::node
