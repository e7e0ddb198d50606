#include "runner/processes/unit.hpp"

#include <algorithm>

#include "runner/processes/command.hpp"

namespace clus::runner::processes {
namespace {

constexpr Millis kUnitLook_ms = 20;
constexpr int kLooksPerKill = 50;  // the commands that clean up after a killed unit get that long

bool is_ascii_letter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }
bool is_ascii_digit(char c) { return c >= '0' && c <= '9'; }

// For calls that systemd refuses when there is nothing to do, as for a unit that it has unloaded.
template <class Call>
Bus::Values unless_refused(const Call& call) {
  try {
    return call();
  } catch (const BusRefusal&) {
    return {};
  }
}

}  // namespace

bool is_service_name(const std::string& name) {
  const auto is_allowed = [](char c) {
    return is_ascii_letter(c) || is_ascii_digit(c) || std::string_view(":-_.\\@").find(c) != std::string_view::npos;
  };
  return name.ends_with(".service") && !name.ends_with("@.service") && name[0] != '.' && name[0] != '@' &&
         name.size() <= 250 && std::all_of(name.begin(), name.end(), is_allowed);
}

std::string path_of_unit(const std::string& name) {
  constexpr std::string_view kHex = "0123456789abcdef";
  std::string label;
  for (const char c : name) {
    const auto byte = static_cast<unsigned char>(c);
    if (is_ascii_letter(c) || (is_ascii_digit(c) && !label.empty()))
      label += c;
    else
      label += {'_', kHex[byte / 16], kHex[byte % 16]};
  }
  return "/org/freedesktop/systemd1/unit/" + label;
}

Bus::Values Unit::list(const char* property) const {
  return bus_.property(token_, path_, "org.freedesktop.systemd1.Unit", property);
}

std::string Unit::get_of_service(const char* property) const {
  return bus_.property(token_, path_, "org.freedesktop.systemd1.Service", property).at(0);
}

std::string Unit::run() const {
  const std::string state = get("ActiveState");
  return state == "active" || state == "reloading" || state == "refreshing" ? get("ActiveEnterTimestampMonotonic") : "";
}

std::string Unit::start() const { return bus_.run_job(token_, "StartUnit", "ss", name_.c_str(), "replace"); }

bool Unit::is_at_rest() const {
  if (get("Job") != "0") return false;
  const std::string state = get("ActiveState");
  return state == "inactive" || state == "failed";
}

bool Unit::has_processes() const {
  return !unless_refused([&] { return bus_.call(token_, "GetUnitProcesses", "s", name_.c_str()); }).empty();
}

void Unit::stop() const {
  if (!is_at_rest()) bus_.run_job(token_, "StopUnit", "ss", name_.c_str(), "replace");
  kill();  // what KillMode has spared
}

void Unit::kill() const {
  for (int look = 0; !is_at_rest() || has_processes(); ++look) {
    if (look % kLooksPerKill == 0) {
      unless_refused([&] { return bus_.call(token_, "KillUnit", "ssi", name_.c_str(), "all", SIGKILL); });
    } else if (look % kLooksPerKill == 1) {  // not at once: systemd spares a unit ExecStop if it knows that it has died
      unless_refused([&] { return bus_.call(token_, "StopUnit", "ss", name_.c_str(), "replace"); });
    }
    if (!rest(kUnitLook_ms, token_))
      throw Failure(Error::Timeout, "The unit " + name_ + " was killed, but has not ended yet. " + whereabouts());
  }
}

void Unit::forget_failures() const {
  unless_refused([&] { return bus_.call(token_, "ResetFailedUnit", "s", name_.c_str()); });
}

// A reload holds systemd up. It reads the files of a unit that nothing refers to anew without one.
void Unit::reload_if_changed() const {
  if (get("NeedDaemonReload") != "0") bus_.call(token_, "Reload", "");
}

Failure Unit::ending() const {
  const std::string result = get_of_service("Result");
  const int code = std::stoi(get_of_service("ExecMainCode"));
  const int number = std::stoi(get_of_service("ExecMainStatus"));
  const std::string unit = "The unit " + name_ + ' ';
  if (result == "success")
    return {kServiceNotActive,
            unit + "has ended, or was stopped or restarted from outside the cluster. " + whereabouts()};
  if (number != 0 && (result == "exit-code" || result == "signal" || result == "core-dump"))
    return {kProcessAborted, unit + ending_text(code != CLD_EXITED, number) + ". " + whereabouts()};
  return {result == "timeout" ? kServiceTimeout : kProcessAborted,
          unit + "has failed with the result \"" + result + "\". " + whereabouts()};
}

}  // namespace clus::runner::processes
