#include "launching/confinement.hpp"

#include "base/cause.hpp"
#include "config/caller.hpp"
#include "config/trace.hpp"
#include "launch/agent.hpp"
#include "launch/children.hpp"
#include "launch/private_files.hpp"
#include "launching/library_config.hpp"
#include "printing/failure.hpp"
#include "printing/messages.hpp"
#include "printing/text.hpp"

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

std::string list_paths(const Call& call, const OwnStateFolder& folder) {
  clus::launch::Confinement wanted{kind_of(call), folder.path(), folder.path()};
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
  // A sandbox has decided for its programs already, and protects the host by itself. A session must not get the host's
  // answers even there.
  if (confines_command_ && (kind_of(call) == Of::Session || variable_called(clus::launch::kGuardVariable).empty()))
    variables[clus::launch::kGuardVariable] = "1";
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
#if !defined(_WIN32)
  if (!call_.words.empty())
    variables[clus::launch::kFirstProgramVariable] = clus::launch::locate_program(call_.words[0]);
#endif
  const std::string temporary = path_with(clus::launch::Access::Temporary, paths_);
  if (temporary.empty()) return;
  std::error_code ignored;
  create_directories(system_path(temporary), ignored);
#if defined(_WIN32)
  variables["TEMP"] = variables["TMP"] = temporary;
#else
  if (confines_files(environ)) variables["TMPDIR"] = temporary;
#endif
}

void Confinement::finish([[maybe_unused]] int status) const {
#if !defined(_WIN32)
  const bool is_explored = kind_of(call_) == Of::Exploration;
  if (!is_explored) clus::launch::keep_coverage_data(paths_);
  // An agent's or session's output is its program's alone.
  if (call_.command->hidden || !confines_files(environ)) return;
  const bool owns_layer = path_with(clus::launch::Access::Layer, paths_) !=
                          path_with(clus::launch::Access::Layer, before_.at(clus::launch::kPathsVariable));
  if (const std::string discarded = is_explored || !owns_layer ? "" : clus::launch::describe_discarded_files(paths_);
      !discarded.empty())
    advise(discarded);
  const bool has_failed = status != 0 && status != static_cast<int>(call_.number("--expect-status", 0));
  if (confines_command_ && has_failed && folder_.ending() == OwnStateFolder::Ending::ByItself &&
      status != clus::launch::kKilledStatus)
    advise(clus::launch::describe_writable_paths(paths_));
#endif
}

}  // namespace clusctl
