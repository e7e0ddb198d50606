#include <unistd.h>

#include <iostream>

#include "node/cli/cli.hpp"
#include "node/commands/steps.hpp"
#include "node/metrics/listening.hpp"
#include "node/site/status.hpp"

namespace clus::node {
namespace {

void declare_metrics(CommandLine& line) {
  const auto address = std::make_shared<std::optional<std::string>>();
  CLI::App& command =
      line.add("metrics", "Show or set where the daemon serves Prometheus metrics", [address](const Files& files) {
        configure_metrics(files, *address);
        return 0;
      });
  command
      .add_option_function<std::string>(
          "--listen", [&wanted = *address](const std::string& text) { wanted = text; },
          "Serve /metrics at this address, without authentication")
      ->type_name("ADDRESS:PORT");
  command
      .add_flag_callback(
          "--off", [address] { *address = ""; }, "Do not serve metrics (default)")
      ->excludes("--listen");
}

}  // namespace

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
  declare_metrics(line);
}

}  // namespace clus::node
