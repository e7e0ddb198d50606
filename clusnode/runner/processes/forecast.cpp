#include "runner/processes/forecast.hpp"

#include "runner/processes/command.hpp"
#include "runner/processes/control_group.hpp"
#include "runner/processes/shared_mounts.hpp"
#include "runner/processes/unit_kind.hpp"

namespace clus::runner::processes {
namespace {

constexpr Millis kForecastPatience_ms = 10'000;

void require_executable(const std::string& program) {
  if (::access(program.c_str(), X_OK) == 0) return;
  const SpawnFailure failure{SpawnFailure::kProgram, errno};
  throw explain({.arguments = {program}}, failure);
}

// Throws if the unit's program is not executable, as after its package was removed. Checks only /usr/bin and /usr/sbin,
// because a program elsewhere may be on the role's disk.
void require_program_of(const Unit& unit) {
  const Bus::Values command = unit.list_of_service("ExecStart");
  if (command.empty() || !(command[0].starts_with("/usr/bin/") || command[0].starts_with("/usr/sbin/"))) return;
  if (unit.get_of_service("RootDirectory").empty() && unit.get_of_service("RootImage").empty())
    require_executable(command[0]);
}

}  // namespace

Outcome Forecaster::of(const Grant& grant) {
  Outcome start = outcome_of([&] {
    if (const auto* application = std::get_if<ApplicationGrant>(&grant.what))
      require_executable(application->arguments.at(0));
    if (const auto* script = std::get_if<ScriptGrant>(&grant.what)) {
      require_executable(script->path);
      if (grant.lingers && !ControlGroup::make()) throw ControlGroup::unavailable();
    }
    const auto* const service = std::get_if<ServiceGrant>(&grant.what);
    if (service == nullptr) return;
    const Patience patience(kForecastPatience_ms, {});
    const Unit unit(bus_, service->unit, patience.token());
    admit(unit);
    require_program_of(unit);
  });
  if (start.status == Error::None && grant.lingers)
    start = outcome_of([&] { require_sandboxes_to_follow_unmounts(bus_, Patience(kForecastPatience_ms, {}).token()); });
  if (start.status == Error::Timeout) throw Failure(start.status, start.why);
  return start;
}

std::vector<std::string> Forecaster::dangers_of(const std::string& unit, const UnitNames& listed) {
  std::vector<std::string> dangers;
  if (!has_systemd()) return dangers;
  const Patience patience(kForecastPatience_ms, {});
  for (const std::string& needed : unmanaged_needs({bus_, unit, patience.token()}, listed))
    dangers.push_back(describe_unmanaged(unit, needed));
  return dangers;
}

}  // namespace clus::runner::processes
