#pragma once
// Where requests reach a daemon: it listens, decides who may ask, and passes each request on. A certificate is judged
// anew for each request, and the connections of one that counts no more are ended.
#include <functional>
#include <map>
#include <memory>
#include <string>

#include "net/server/http_server.hpp"
#include "node/access/change_log.hpp"
#include "node/access/local_certificate.hpp"
#include "node/access/managers.hpp"
#include "node/access/rights.hpp"
#include "node/daemon/rounds.hpp"
#include "node/host/settings.hpp"
#include "store/remote/service.hpp"

namespace clus::node {

// Tells the caller who it is and what it may do. A daemon that does not know this target ignores revocations.
inline constexpr char kAccessTarget[] = "/v1/access";

class Front {
 public:
  using Routes = std::map<std::string, std::function<nlohmann::json()>>;  // questions about the site, by their targets

  // Every caller may ask the routes. All other requests go to `service`. Throws a Refusal when it cannot listen.
  Front(const Files& files, const Settings& settings, const net::SiteKeys& keys, const net::Identity& identity,
        store::remote::Service& service, Routes routes,
        std::shared_ptr<const Clock> clock = std::make_shared<SystemClock>(), Managers managers = {});

 private:
  Result<Role> role_of(const net::Peer& peer);  // AccessDenied, or an error of the copy
  void serve(const net::Request& request, net::Reply reply);
  void turn_away(const net::Request& request, net::Reply& reply, Error error);
  void disconnect_refused();

  store::remote::Service& service_;
  const Routes routes_;
  const std::shared_ptr<const Clock> clock_;  // not the site's: the handshake goes by this machine's, too
  const Managers managers_;
  LocalCertificate local_;
  ChangeLog changes_;
  net::HttpServer server_;
  Rounds renewals_{std::chrono::seconds(10), [this] { local_.renew_if_due(std::chrono::steady_clock::now()); }};
  Rounds inspections_{std::chrono::seconds(1), [this] { disconnect_refused(); }};
};

}  // namespace clus::node
