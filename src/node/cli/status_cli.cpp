#include <unistd.h>

#include <iostream>

#include "node/cli/cli.hpp"
#include "node/commands/steps.hpp"
#include "node/site/status.hpp"

namespace clus::node {

void declare_status(CommandLine& line) {
  const auto as_json = std::make_shared<bool>();
  const auto show = [as_json](const Files& files) {
    if (::access(files.settings().c_str(), R_OK) == 0) refuse_if_unfinished(files);
    const SiteStatus status = ask_status(files);
    std::cout << (*as_json ? nlohmann::json(status).dump(2) + '\n' : status_text(status));
    if (!status.majority) return kNoMajority;
    return status.obstacles.empty() ? 0 : kChangesFail;
  };
  line.add("status", "Show the site's machines, voters and leader", show).add_flag("--json", *as_json, "Print JSON");
}

}  // namespace clus::node
