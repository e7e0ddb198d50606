#pragma once
// The operations by which the web UI changes clusters. The functions throw on failure.
#include <functional>
#include <string>
#include <vector>

#include "forming.hpp"
#include "json.hpp"

namespace clusctl::ui {

// Runs a clusctl command in this process, if the web UI is allowed to use it. Does not wait for the cluster to complete
// the change. `options` maps each option to an array of values: {"--node": ["N1"], "--hang": []}.
void run_for_page(const std::string& cluster, const std::string& command, std::vector<std::string> words,
                  const Json& options);

// Receives each progress report of CreateCluster, with "phase", "type", "severity", "percent", "object" and "status".
using Reporter = std::function<void(const Json& report)>;

// Creates a cluster. Returns its name as "created", plus a "warning" if it is incomplete or its quorum is weak.
Json create_for_page(const NewCluster& wanted, Reporter reporter);

}  // namespace clusctl::ui
