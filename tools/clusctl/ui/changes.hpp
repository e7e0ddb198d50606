#pragma once
// What the page can do to clusters. Failures are thrown.
#include <functional>
#include <string>
#include <vector>

#include "forming.hpp"
#include "json.hpp"

namespace clusctl::ui {

// Runs a command of clusctl in this process, if the page may use it. It does not wait for the change. `options` has an array
// of values for each option: {"--node": ["N1"], "--hang": []}.
void run_for_page(const std::string& cluster, const std::string& command, std::vector<std::string> words,
                  const Json& options);

// Gets each call of the progress callback: "phase", "type", "severity", "percent", "object" and "status".
using Reporter = std::function<void(const Json& report)>;

// Returns the name of the new cluster as "created", and a "warning" if it is incomplete.
Json create_for_page(const NewCluster& wanted, Reporter reporter);

}  // namespace clusctl::ui
