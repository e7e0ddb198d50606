#include "engine/introduction.hpp"

#include <algorithm>

#include "base/error_names.hpp"
#include "base/log_system.hpp"
#include "base/own_folders.hpp"
#include "engine/explain.hpp"
#include "engine/export_call.hpp"
#include "engine/program_names.hpp"

namespace clus::engine {
namespace {

std::string summary_of(const config::Config& config) {
  const config::Scenario& scenario = config.scenario;
  std::string text = config.file.empty() ? "no configuration file" : "configuration " + config.file;
  if (config.strict) text += "; strict mode";
  if (config.is_instant) text += "; instant mode";
  if (scenario.pace_ms != 0) text += "; setup calls take " + std::to_string(scenario.pace_ms) + " ms";
  if (!scenario.nodes.empty() || !scenario.resources.empty() || !scenario.phases.empty())
    text += "; the scenario has faults";
  if (!config.trace.file.empty()) text += "; trace " + config.trace.file;
  return text + "; clusters are in " + place_of(config);
}

}  // namespace

bool is_logged_program() { return !bypasses_function_faults(); }

void log_introduction(const config::Config* config, const std::vector<config::Ignored>& replaced) noexcept try {
  if (!is_logged_program()) return;
  const std::string summary = config ? summary_of(*config) : "invalid configuration";
  if (!log::is_news(summary)) return;
  const std::string folder = library_folder();
  log::info("clusapi " CLUS_LIBRARY_VERSION " from " + folder + " in program " + program_folder() +
            program_names().front() + "; " + summary);
  if (!config) return;
  for (const std::string& each : config::ignored_settings(*config, folder)) log::warning(each);
  for (const config::Ignored& each : replaced) log::warning(each.sentence());
  if (config->trace.file.empty()) return;
  if (const auto trace = log::system::File::open_log(config->trace.file); !trace)
    log::warning("The trace " + config->trace.file + " cannot be written: " + error_in_words(trace.error()));
} catch (...) {  // a failure to log must not fail the call
}

void advise_of_ignored(const config::Config& config, const std::vector<config::Ignored>& replaced) noexcept try {
  if (log::takes(log::Level::Error) && !log::is_news("advise " + config.state_dir)) return;
  std::vector<config::Ignored> all = config::ignored_files(config, library_folder());
  all.insert(all.end(), replaced.begin(), replaced.end());
  for (const config::Ignored& each : all) {
    const auto is_about_it = [&](const StoredWarning& other) { return other.text.starts_with(each.what); };
    if (std::ranges::none_of(read_warnings(config.state_dir, WarningKind::Advisory), is_about_it))
      config.warnings().advise_of_no_effect(each.what, each.why);
  }
} catch (...) {  // a failure to record an advisory must not fail the call
}

}  // namespace clus::engine
