#include "node/daemon/daemon.hpp"

#include <sys/resource.h>
#include <sys/stat.h>

#include <csignal>

#include "base/log.hpp"
#include "node/daemon/alive_key.hpp"
#include "node/daemon/election.hpp"
#include "node/daemon/timekeeping.hpp"
#include "node/daemon/upkeep.hpp"
#include "node/host/programs.hpp"
#include "node/refusal.hpp"
#include "node/site/member.hpp"
#include "store/etcd/etcd_store.hpp"
#include "store/remote/service.hpp"

namespace clus::node {
namespace {

using namespace std::chrono_literals;

// A silent member is left early. That may lose an answer, which the program then asks for.
constexpr store::etcd::Timing kTiming{.silence = 400ms, .proof = 1'000ms, .is_polled = true};

class Daemon {
 public:
  Daemon(const Files& files, const Settings& settings, const net::SiteKeys& keys)
      : identity_(identity_of(keys, settings)),
        tls_(must(net::make_tls(identity_))),
        members_(std::make_shared<store::etcd::Members>(members_for_daemon(files, settings, tls_), kTiming)),
        origin_(store::open_etcd(members_)),
        time_(files, tls_),
        replica_(must(store::start_replica(*origin_.store, files.copy(),
                                           {.origin = settings.roster.id,
                                            .last_contact = [this] { return members_->last_contact(); },
                                            .before_current = [this, settings] { time_.begin(settings); }}))),
        service_(*replica_, files.copy(), *origin_.owners, time_.clock()),
        survey_(settings, tls_, *replica_, service_.copy(), time_.clock()),
        upkeep_(files, tls_, survey_, *members_, service_.copy()),
        time_rounds_(1s, [this] { time_.round(survey_.settings(), survey_.keeper()); }),
        server_([this](const net::Request& request, net::Reply reply) { serve(request, std::move(reply)); },
                store::remote::Service::limits()) {
    const Tls for_programs = must(
        net::make_tls({identity_.authorities + net::program_authorities(keys), identity_.certificate, identity_.key}));
    for (const net::Address& address : settings.listeners(for_programs)) must(server_.listen(address));
    must(server_.listen({.socket = files.socket()}));
    ::chmod(files.socket().c_str(), 0666);  // its folder decides
    alive_key_.emplace(settings.self, members_, *origin_.store);
    election_.emplace(files, settings.self.name, members_, service_.copy(), time_.clock());
  }

  bool is_dismissed() const noexcept { return upkeep_.is_dismissed(); }

 private:
  void serve(const net::Request& request, net::Reply reply) {
    const auto answer = [&](const nlohmann::json& body) { reply.answer(200, body.dump()); };
    if (request.caller->name() == kLocalPrograms && !request.origin.starts_with("127."))
      return reply.answer(403, R"({"error":"This certificate is for programs on a machine of the site only."})");
    if (request.target == kStatusTarget) return answer(survey_.status());
    if (request.target == kReportTarget) return answer(survey_.report());
    if (request.target == kRosterTarget) return answer(survey_.settings().roster);
    service_.serve(request, std::move(reply));
  }

  const net::Identity identity_;
  const Tls tls_;  // trusts machines alone
  const std::shared_ptr<store::etcd::Members> members_;
  const store::Opened origin_;
  Timekeeping time_;
  const std::unique_ptr<store::Replica> replica_;
  store::remote::Service service_;
  Survey survey_;
  Upkeep upkeep_;
  Rounds time_rounds_;
  net::HttpServer server_;
  std::optional<AliveKey> alive_key_;  // last: a daemon that fails to start must not keep its node up
  std::optional<Election> election_;
};

// Keeps the member running. While it does not, the daemon uses the others.
class Supervisor {
 public:
  Supervisor(const Files& files, const Settings& settings) : files_(files), settings_(settings) {}

  void look() {
    try {
      if (!member_) member_.emplace(prepare_member(files_, settings_));
      member_->require_running();
    } catch (const std::exception& e) {
      member_.reset();
      if (std::exchange(told_, e.what()) != e.what()) log::error(told_);
    }
  }

 private:
  const Files& files_;
  const Settings& settings_;
  std::optional<Member> member_;
  std::string told_;
};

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

  Supervisor supervisor(files, settings);
  Daemon daemon(files, settings, keys);
  log::info("The daemon of " + settings.self.name + " listens on port " + std::to_string(settings.self.port) + ".");
  for (const timespec second{1, 0}; !daemon.is_dismissed();) {
    if (runs_member && settings.self.votes) supervisor.look();
    if (::sigtimedwait(&ends, nullptr, &second) < 0) continue;
    log::info("The daemon ends.");
    return 0;
  }
  log::error("This machine was taken out of its site. \"clusnode leave\" clears it, so that it can join again.");
  return kDismissed;
}

}  // namespace clus::node
