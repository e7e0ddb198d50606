#pragma once
// Serves Prometheus metrics over HTTP while metrics.json enables them. Thread-safe.
#include <memory>
#include <mutex>
#include <nlohmann/json.hpp>

#include "base/clock.hpp"
#include "http/http_server.hpp"
#include "node/daemon/rounds.hpp"
#include "node/host/files.hpp"
#include "store/store.hpp"

namespace clus::node {

class Exporter {
 public:
  Exporter(Files files, std::string machine, store::Store& copy, const Clock& clock);

  nlohmann::json state();  // returns the configured address and any listen error, for kMetricsStateTarget

 private:
  void follow_file();
  void serve(const net::Request& request, net::Reply& reply);

  const Files files_;
  const std::string machine_;
  store::Store& copy_;
  const Clock& clock_;
  std::mutex mutex_;  // guards the following fields
  std::string address_, error_;
  std::unique_ptr<net::HttpServer> server_;
  Rounds rounds_;
};

}  // namespace clus::node
