#include "confinement.hpp"

#include "base/cause.hpp"
#include "config/caller.hpp"
#include "config/trace.hpp"
#include "failure.hpp"
#include "library_config.hpp"
#include "messages.hpp"
#include "text.hpp"

#if !defined(_WIN32)
#include <unistd.h>

#include "preload/confine_posix.h"
#endif

namespace clusctl {
namespace {

using clus::config::variable_called;
using Of = clus::launch::Confinement::Of;

Of kind_of(const Call& call) {
  if (call.command->words == "explore") return Of::Exploration;
  return variable_called("CLUSAPI_REMOTE_SESSION").empty() ? Of::Program : Of::Session;
}

std::string temporary_folder(const OwnStateFolder& folder) {
  return folder.path() + static_cast<char>(std::filesystem::path::preferred_separator) + "tmp";
}

std::string list_paths(const Call& call, const OwnStateFolder& folder) {
  clus::launch::Confinement wanted{kind_of(call), folder.path(), temporary_folder(folder)};
  for (const std::string& each : call.texts("--writable")) wanted.chosen.push_back(path_of(each));
  if (const auto config = library_config()) {
    wanted.state_folder = config->state_dir;
    wanted.logs = {config->log.file, config->trace.file, clus::config::trace_setting().file};
  }
  const auto paths = clus::launch::list_writable_paths(wanted);
  if (!paths) throw WrongUsage{std::string(clus::cause::kept_for(paths.error())), call.command->words};
  return *paths;
}

}  // namespace

Confinement::Confinement(const Call& call, const OwnStateFolder& folder)
    : call_(call),
      folder_(folder),
      confines_command_(call.has("--as") || kind_of(call) == Of::Exploration),
      paths_(list_paths(call, folder)) {
  Variables variables{{clus::launch::kPathsVariable, paths_}};
  // The library, not OwnStateFolder::run(), starts the hosts of resource DLLs, so those confine themselves.
  if (confines_command_) variables[clus::launch::kConfinedVariable] = clus::launch::kPending;
  for (const auto& [name, value] : variables) {
    before_[name] = variable_called(name);
    put_variable(name.c_str(), value);
  }
}

Confinement::~Confinement() {
  for (const auto& [name, value] : before_) put_variable(name.c_str(), value);
}

void Confinement::apply_to(Variables& variables) const {
  if (!confines_command_) return;
  variables[clus::launch::kConfinedVariable] = clus::launch::kApplied;
  const std::string temporary = temporary_folder(folder_);
  if (paths_.find(std::string{'\n', static_cast<char>(clus::launch::Access::Temporary)}) == std::string::npos) return;
  std::error_code ignored;
  create_directories(system_path(temporary), ignored);
#if defined(_WIN32)
  variables["TEMP"] = variables["TMP"] = temporary;
#else
  if (!confines_files(environ)) return;
  variables["TMPDIR"] = temporary;
  if (paths_.find(std::string{'\n', static_cast<char>(clus::launch::Access::NoDeletion)}) == std::string::npos) return;
  // Python and pytest write their caches under a temporary name, which they could neither rename nor delete.
  variables["PYTHONDONTWRITEBYTECODE"] = "1";
  variables["PYTEST_ADDOPTS"] = "-o 'cache_dir=$TMPDIR/pytest-cache' " + variable_called("PYTEST_ADDOPTS");
#endif
}

void Confinement::explain_failure([[maybe_unused]] int status) const {
#if !defined(_WIN32)
  // An agent's or session's output is its program's alone.
  if (!confines_command_ || call_.command->hidden || !confines_files(environ)) return;
  const bool has_failed = status != 0 && status != static_cast<int>(call_.number("--expect-status", 0));
  if (has_failed && folder_.ending() == OwnStateFolder::Ending::ByItself && !folder_.has_ended_by_signal())
    advise(clus::launch::describe_writable_paths(paths_));
#endif
}

}  // namespace clusctl
