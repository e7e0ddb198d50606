#include "runner/processes/unit_kind.hpp"

#include "base/format.hpp"
#include "base/text.hpp"
#include "runner/processes/unit_commands.hpp"

#include <set>

namespace clus::runner::processes {
namespace {

// Returns the services that do the work of a wrapper unit, such as Debian's postgresql.service. Empty for other units.
std::set<std::string> wrapped_by(const Unit& unit) {
  std::set<std::string> services;
  if (unit.get_of_service("RemainAfterExit") == "0" || has_stop_command(unit) || has_start_command(unit))
    return services;
  for (const char* relation : {"ConsistsOf", "BoundBy", "Wants", "Requires", "BindsTo"})
    for (const std::string& other : unit.list(relation))
      if (is_service_name(other) && !other.starts_with("systemd-")) services.insert(other);

  // systemd lists only the template instances that are loaded, so also check whether a template of this name exists.
  const std::string stem = unit.name().substr(0, unit.name().rfind('.'));
  const std::string instance = stem + "@INSTANCE.service";
  if (services.empty() && stem.find('@') == std::string::npos && unit.other(instance).get("LoadState") == "loaded")
    services.insert(instance);
  return services;
}

}  // namespace

std::optional<Failure> flaw_of_name(const Unit& unit) {
  // Refuse an alias, because a unit with two names would have two locks.
  if (const std::string id = unit.get("Id"); id != unit.name())
    return Failure(Error::InvalidName, unit.name() + " is an alias. Set ServiceName to " + id + '.');
  const std::string choices = joined(wrapped_by(unit), " or ", std::identity());
  if (choices.empty()) return std::nullopt;
  return Failure(Error::InvalidName, unit.name() + " only wraps other units, which the cluster could neither monitor " +
                                         "nor kill. Set ServiceName to " + choices + '.');
}

void admit(const Unit& unit) {
  const std::string& name = unit.name();
  if (!is_service_name(name))
    throw Failure(Error::InvalidName,
                  "\"" + printable(name) + "\" names no service. Set ServiceName to one like nginx.service.");
  if (!has_systemd())
    throw Failure(Error::NotSupported, "This machine does not run systemd, and so cannot start " + name +
                                           ". Use a Generic Application or a Generic Script.");
  const std::string state = unit.get("LoadState");
  if (state == "not-found")
    throw Failure(kNoSuchService, "This machine has no unit " + name + ". Install it, or correct ServiceName.");
  if (state == "masked")
    throw Failure(kServiceDisabled, "The unit " + name + " is masked. Run \"systemctl unmask " + name + "\".");
  if (state != "loaded")
    throw Failure(Error::BadConfiguration,
                  "systemd cannot load " + name + ". \"systemctl status " + name + "\" says why.");
  if (const auto flaw = flaw_of_name(unit)) throw Failure(*flaw);
}

}  // namespace clus::runner::processes
