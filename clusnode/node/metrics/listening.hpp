#pragma once
// Where the daemon serves metrics. Root says so in a file, which the daemon follows. Failures are thrown.
#include <optional>
#include <string>

#include "node/host/files.hpp"

namespace clus::node {

inline constexpr char kMetricsStateTarget[] = "/v1/metrics";  // the daemon answers with "listen" and "error"

// Reads "10.0.0.1:9182" or "[::]:9182". Refuses the ports of the site, which are free while etcd restarts.
config::Endpoint metrics_endpoint(const Files& files, const std::string& text);

std::string wanted_metrics_address(const Files& files);  // empty: metrics are off

// The command. It stores the address, if there is one, and prints what the daemon does. An empty one turns metrics off.
// If the daemon cannot listen there, the earlier setting stays.
void configure_metrics(const Files& files, const std::optional<std::string>& address);

}  // namespace clus::node
