#pragma once
// The metrics of a machine, in the text format of Prometheus. docs/operations/monitoring.md
#include <string>

#include "model/transaction.hpp"

namespace clus::node {

// If the state cannot be read, there is only clusapi_site_available, with 0.
std::string metrics_text(model::Context context, const std::string& machine);

}  // namespace clus::node
