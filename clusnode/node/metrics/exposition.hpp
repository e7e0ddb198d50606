#pragma once
// Formats a machine's metrics in the Prometheus text format. See docs/operations/monitoring.md.
#include <string>

#include "model/ground/transaction.hpp"

namespace clus::node {

// Returns all metrics. If the site's state is unreadable, returns only clusapi_site_available with the value 0.
std::string metrics_text(model::Context context, const std::string& machine);

}  // namespace clus::node
