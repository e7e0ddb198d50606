#pragma once
// Where requests reach a daemon: it listens, decides who may ask, and passes each request on.
#include <functional>
#include <map>
#include <string>

#include "net/server/http_server.hpp"
#include "node/host/settings.hpp"
#include "store/remote/service.hpp"

namespace clus::node {

class Front {
 public:
  using Routes = std::map<std::string, std::function<nlohmann::json()>>;  // questions about the site, by their targets

  // All other requests go to `service`. Throws a Refusal when it cannot listen.
  Front(const Files& files, const Settings& settings, const net::SiteKeys& keys, const net::Identity& identity,
        store::remote::Service& service, Routes routes);

 private:
  void serve(const net::Request& request, net::Reply reply);

  store::remote::Service& service_;
  const Routes routes_;
  net::HttpServer server_;
};

}  // namespace clus::node
