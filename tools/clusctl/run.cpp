#include "actions.hpp"
#include "clusters.hpp"
#include "failure.hpp"
#include "forming.hpp"
#include "process.hpp"
#include "run_report.hpp"
#include "scenario_warnings.hpp"

namespace clusctl {

int run_command(const Call& call) {
  hold_signals();
  if (call.has("--instant")) set_variable("CLUSAPI_INSTANT", "1");
  OwnStateFolder folder;
  const RunReport report(call, folder);
  if (uses_site())
    throw Failure{kFailed, "CLUSAPI_CONFIG names a site, where a command has no clusters of its own",
                  "Unset it, or name a file with the embedded engine."};
  const ScenarioWarnings warnings(ScenarioWarnings::Of::Run);
  const std::vector<std::string> nodes = call.list("--node");
  if (!nodes.empty()) form_cluster(call.cluster.empty() ? "C1" : call.cluster, nodes, call.list("--ip"));
  if (const auto interrupted = held_signal()) return *interrupted;
  return report.finish(folder.run(call.words));
}

}  // namespace clusctl
