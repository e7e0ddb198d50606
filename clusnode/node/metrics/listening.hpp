#pragma once
// Configures the address of the metrics endpoint in metrics.json, which the daemon polls. Failures are thrown.
#include <optional>
#include <string>

#include "node/host/files.hpp"

namespace clus::node {

// The daemon's endpoint that reports the metrics address, and any error in listening there.
inline constexpr char kMetricsStateTarget[] = "/v1/metrics";

// Parses an address such as "10.0.0.1:9182" or "[::]:9182". Rejects the ports of the daemon and etcd, which would
// appear free while etcd restarts.
config::Endpoint metrics_endpoint(const Files& files, const std::string& text);

std::string wanted_metrics_address(const Files& files);  // the configured address; empty if metrics are off

// Implements "clusnode metrics": stores `address` if it is given, and prints the status. An empty address turns metrics
// off. If the running daemon cannot listen there, restores the previous setting.
void configure_metrics(const Files& files, const std::optional<std::string>& address);

}  // namespace clus::node
