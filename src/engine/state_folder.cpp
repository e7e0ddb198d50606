#include "engine/state_folder.hpp"

#include <utility>

#include "base/cause.hpp"
#include "base/error_names.hpp"
#include "base/full_path.hpp"
#include "base/log.hpp"
#include "config/default_folder.hpp"
#include "config/use_marker.hpp"
#include "config/written_path.hpp"
#include "engine/introduction.hpp"
#include "store/folder_setting.hpp"
#include "store/open.hpp"

namespace clus::engine {
namespace {

// Scope guard that keeps logging to standard error enabled, so that errors in opening the log file are visible.
class Console {
 public:
  explicit Console(log::Level level) {
    log::Settings settings;
    settings.level = log::Level::Off;
    settings.console = level;
    (void)log::open(settings);
  }
  ~Console() { log::close(); }
  Console(const Console&) = delete;
  Console& operator=(const Console&) = delete;
};

// Directs the already open log to `file`. Returns an error if the file cannot be written.
Status add_log_file(log::Settings settings, std::string file) {
  settings.file = std::move(file);
  const Status opened = log::open(settings);
  log::close();  // the log counts opens, even failed ones; undo this extra open
  return opened;
}

// Returns whether the log may fall back to the default state folder. A program configured by environment variables must
// not create that folder: it often runs as a service or under sudo, and would leave the folder with the wrong owner.
bool may_log_in_default_folder(const config::Environment& environment) {
  const std::string& folder = environment.default_state_dir;
  if (folder.empty() || !is_logged_program()) return false;
  const bool may_create =
      !environment.state_dir && !environment.config_file && config::is_user_of_default_folder(folder);
  return (may_create || kind_of_file(folder) == FileKind::Folder) && !is_refused_folder(folder);
}

// Creates the state folder, and opens the first writable log file: the configured one, or cluster.log in the state
// folder or in the default folder. Returns an error if the state folder is unusable.
Status open_log(const config::Environment& environment, const std::string& folder, const log::Settings& settings) {
  const Console console(settings.console);
  const bool inside = lies_below(folder, settings.file);
  log::Settings first = settings;
  if (inside) first.level = log::Level::Off;
  Status opened = log::open(first);
  const Status usable = store::make_state_folder(folder);
  if (inside) opened = usable ? add_log_file(settings, settings.file) : usable;
  const bool is_shown = !usable && settings.console != log::Level::Off;
  if (opened || settings.level == log::Level::Off || is_shown) return usable;

  const std::string why = usable ? "log.file " + settings.file +
                                       " cannot be written: " + error_in_words(opened.error()) + "; the log is here"
                                 : std::string(cause::kept_for(usable.error()));
  const bool has_own = usable && add_log_file(settings, folder + "/cluster.log");
  const bool has_default = !has_own && folder != environment.default_state_dir &&
                           may_log_in_default_folder(environment) &&
                           add_log_file(settings, environment.default_state_dir + "/cluster.log");
  if (usable || has_default) log::error(why);
  return usable;
}

// Returns the state folder that applies without a configuration file, or an empty string if there is none.
std::string folder_without_file(const config::Environment& environment) {
  try {
    if (environment.state_dir) return config::configured_path(*environment.state_dir, environment);
  } catch (const config::RefusedPath&) {  // fall back to the default folder, where the refusal can be logged
    if (!may_log_in_default_folder(environment)) return {};
  }
  const auto folder = full_path(environment.default_state_dir);
  return folder && !environment.default_state_dir.empty() ? *folder : std::string();
}

}  // namespace

Status make_state_folder(const config::Environment& environment, const config::Config& config) {
  store::folder_setting = config::setting_of_state_folder(environment, config);
  return store::make_state_folder(config.state_dir);
}

Status open_folder_and_log(const config::Environment& environment, config::Config& config,
                           const std::vector<config::Ignored>& replaced) {
  store::folder_setting = config::setting_of_state_folder(environment, config);
  const Status usable = open_log(environment, config.state_dir, config.log);
  if (!usable && lies_below(config.state_dir, config.trace.file)) config.trace = {};
  // With clusnode daemons, the state folder is optional. Clear an unusable one, so that no warnings are written there.
  if (!usable && config.engine == config::Engine::Clusnode) config.state_dir.clear();
  log_introduction(&config, replaced);
  if (usable && environment.state_dir) advise_of_ignored(config, replaced);
  return usable;
}

void log_invalid_configuration(const config::Environment& environment, Error error, const config::Problem& problem) {
  log::Settings settings;
  settings.console = config::console_level(environment).value_or(log::Level::Off);
  if (const std::string folder = folder_without_file(environment); folder.empty()) {
    (void)log::open(settings);
  } else {
    settings.file = config::resolved_path("cluster.log", folder);
    (void)open_log(environment, folder, settings);
    config::remove_unused_marker(folder);
  }
  log_introduction(nullptr, {});
  (void)cause::tell(error, problem.text);
  log::close();
}

bool is_refused_folder(const std::string& folder) {
  const cause::Interlude keeps_the_cause;
  return !store::make_state_folder(folder);
}

bool is_in_refused_folder(const std::string& file, const std::string& its_folder) {
  const auto is_refused = [&](const std::string& folder) {
    return lies_below(folder, file) && is_refused_folder(folder);
  };
  const config::Environment environment = config::system_environment();
  config::Problem problem;
  const auto config = config::load(environment, problem);
  const std::string folder = config ? config->state_dir : folder_without_file(environment);
  // Skip `its_folder` if it no longer exists: is_refused() would recreate the folder of a test that has ended.
  return is_refused(folder) ||
         (its_folder != folder && kind_of_file(its_folder) == FileKind::Folder && is_refused(its_folder));
}

}  // namespace clus::engine
