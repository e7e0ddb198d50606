#include "node/metrics/exporter.hpp"

#include "node/metrics/exposition.hpp"
#include "node/metrics/listening.hpp"
#include "node/refusal.hpp"

namespace clus::node {

Exporter::Exporter(Files files, std::string machine, store::Store& copy, const Clock& clock)
    : files_(std::move(files)),
      machine_(std::move(machine)),
      copy_(copy),
      clock_(clock),
      rounds_(std::chrono::seconds(1), [this] { follow_file(); }) {}

nlohmann::json Exporter::state() {
  const std::lock_guard lock(mutex_);
  return {{"listen", address_}, {"error", error_}};
}

// Starts, moves or stops the server to match metrics.json. Retries a failed listen, because the machine may get the IP
// address only after the daemon starts.
void Exporter::follow_file() {
  const std::string wanted = wanted_metrics_address(files_);
  const std::lock_guard lock(mutex_);
  if (wanted == address_ && error_.empty()) return;
  server_.reset();
  address_ = wanted;
  error_.clear();
  if (wanted.empty()) return;
  try {
    const config::Endpoint endpoint = metrics_endpoint(files_, wanted);
    // Clients are not authenticated, so they get only one thread and a few connections.
    auto server = std::make_unique<net::HttpServer>(
        [this](const net::Request& request, net::Reply reply) { serve(request, reply); },
        net::Limits{.request_bytes = 4'096, .connections = 16, .handlers = 1});
    must(server->listen_without_tls(endpoint.host, endpoint.port));
    server_ = std::move(server);
  } catch (const Refusal& refusal) {
    error_ = std::string("Cannot serve metrics. ") + refusal.what();
    throw Refusal(error_);
  }
}

void Exporter::serve(const net::Request& request, net::Reply& reply) {
  constexpr char kText[] = "text/plain; version=0.0.4; charset=utf-8";
  if (request.method != "GET" || request.target.substr(0, request.target.find('?')) != "/metrics")
    return reply.answer(404, "Only GET /metrics is supported.\n", kText);
  SystemRandom random;
  reply.answer(200, metrics_text({copy_, random, clock_}, machine_), kText);
}

}  // namespace clus::node
