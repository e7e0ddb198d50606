#include "actions.hpp"
#include "clusters.hpp"
#include "failure.hpp"
#include "forming.hpp"
#include "process.hpp"
#include "scenario_warnings.hpp"

namespace clusctl {

int run_command(const Call& call) {
  hold_signals();
  const OwnStateFolder folder;
  if (uses_site())
    throw Failure{kFailed, "CLUSAPI_CONFIG names a site, where a command has no clusters of its own",
                  "Unset it, or name a file with the embedded engine."};
  const ScenarioWarnings warnings(ScenarioWarnings::Of::Run);
  const std::vector<std::string> nodes = call.list("--node");
  if (!nodes.empty()) form_cluster(call.cluster.empty() ? "C1" : call.cluster, nodes, call.list("--ip"));
  if (const auto interrupted = held_signal()) return *interrupted;
  return folder.run(call.words);
}

}  // namespace clusctl
