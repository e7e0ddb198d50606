#include "node/daemon/front.hpp"

#include <sys/stat.h>

#include "node/host/programs.hpp"
#include "node/refusal.hpp"

namespace clus::node {

Front::Front(const Files& files, const Settings& settings, const net::SiteKeys& keys, const net::Identity& identity,
             store::remote::Service& service, Routes routes)
    : service_(service),
      routes_(std::move(routes)),
      server_([this](const net::Request& request, net::Reply reply) { serve(request, std::move(reply)); },
              store::remote::Service::limits()) {
  const Tls for_programs =
      must(net::make_tls({identity.authorities + net::program_authorities(keys), identity.certificate, identity.key}));
  for (const net::Address& address : settings.listeners(for_programs)) must(server_.listen(address));
  must(server_.listen({.socket = files.socket()}));
  ::chmod(files.socket().c_str(), 0666);  // its folder decides
}

void Front::serve(const net::Request& request, net::Reply reply) {
  if (request.caller->name() == kLocalPrograms && !request.caller->peer().origin.starts_with("127."))
    return reply.answer(403, R"({"error":"This certificate is for programs on a machine of the site only."})");
  if (const auto route = routes_.find(request.target); route != routes_.end())
    return reply.answer(200, route->second().dump());
  service_.serve(request, std::move(reply));
}

}  // namespace clus::node
