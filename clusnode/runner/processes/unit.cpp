#include "runner/processes/unit.hpp"

#include <algorithm>
#include <cstdlib>
#include <memory>

#include "runner/processes/command.hpp"
#include "runner/processes/drop_in.hpp"

namespace clus::runner::processes {
namespace {

constexpr Millis kUnitLook_ms = 20;
// Number of polls between two SIGKILLs to a unit, which gives its cleanup commands time to finish.
constexpr int kLooksPerKill = 50;
constexpr Millis kStopRepeat_ms = 1'000;

bool is_ascii_letter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }
bool is_ascii_digit(char c) { return c >= '0' && c <= '9'; }

// Runs a call to systemd, and ignores a refusal. systemd refuses some calls when there is nothing to do, as for a unit
// that it has unloaded.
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
  char* path = nullptr;
  if (sd_bus_path_encode("/org/freedesktop/systemd1/unit", name.c_str(), &path) < 0) throw std::bad_alloc();
  return std::unique_ptr<char, void (*)(void*)>(path, std::free).get();
}

Bus::Values Unit::list(const char* property) const {
  return bus_.property(token_, path_, "org.freedesktop.systemd1.Unit", property);
}

Bus::Values Unit::list_of_service(const char* property) const {
  return bus_.property(token_, path_, "org.freedesktop.systemd1.Service", property);
}

std::string Unit::source_of_mount() const {
  return bus_.property(token_, path_, "org.freedesktop.systemd1.Mount", "What").at(0);
}

std::string Unit::run() const {
  const std::string state = get("ActiveState");
  return state == "active" || state == "reloading" || state == "refreshing" ? get("ActiveEnterTimestampMonotonic") : "";
}

std::string Unit::start() const { return bus_.run_job(token_, "StartUnit", "ss", name_.c_str(), "replace"); }

std::string Unit::start_alone() const {
  return bus_.run_job(token_, "StartUnit", "ss", name_.c_str(), "ignore-dependencies");
}

void Unit::await_change() const {
  while (get("Job") != "0" || (run().empty() && !is_at_rest()))
    if (!rest(10 * kUnitLook_ms, token_))
      throw Failure(Error::Timeout, "The unit " + name_ + " is still starting or stopping. " + whereabouts());
}

bool Unit::is_at_rest() const {
  if (get("Job") != "0") return false;
  const std::string state = get("ActiveState");
  return state == "inactive" || state == "failed";
}

bool Unit::has_failed_after_start() const {
  const auto active_since = std::stoull(get("ActiveEnterTimestampMonotonic"));
  return has_failed() && active_since != 0 && active_since >= std::stoull(get("InactiveExitTimestampMonotonic"));
}

bool Unit::has_ended_while_active() const {
  const auto main_ended_at = std::stoull(get_of_service("ExecMainExitTimestampMonotonic"));
  return main_ended_at > std::stoull(get("ActiveEnterTimestampMonotonic")) &&
         main_ended_at <= std::stoull(get("ActiveExitTimestampMonotonic"));
}

bool Unit::has_failed_while_active() const {
  return (has_ended_while_active() && has_main_failed()) || get_of_service("Result") == "watchdog";
}

bool Unit::has_main_failed() const {
  const std::string result = get_of_service("Result");
  const bool has_exited = std::stoi(get_of_service("ExecMainCode")) == CLD_EXITED;
  return get_of_service("ExecMainStatus") != "0" &&
         (has_exited ? result == "exit-code" : result == "signal" || result == "core-dump");
}

bool Unit::has_processes() const {
  return !unless_refused([&] { return bus_.call(token_, "GetUnitProcesses", "s", name_.c_str()); }).empty();
}

// Returns the job mode for stopping the unit. While systemd is stopping the runner, an ordinary stop job would wait for
// the runner to end (see drop_in_text()), so the mode is "ignore-dependencies". In that case this also queues an
// ordinary job, which stops the units that require this one.
const char* Unit::prepare_stop() const {
  if (other(kRunnerUnit).get("Job") == "0") return "replace";
  unless_refused([&] { return bus_.call(token_, "StopUnit", "ss", name_.c_str(), "replace"); });
  return "ignore-dependencies";
}

void Unit::stop() const {
  // Repeat the stop request every second, because a shutdown may begin while the job waits. systemd merges the jobs.
  for (bool is_done = is_at_rest(); !is_done;) {
    const char* const mode = prepare_stop();
    try {
      const Patience patience(kStopRepeat_ms, token_);
      is_done = bus_.run_job(patience.token(), "StopUnit", "ss", name_.c_str(), mode) != "canceled";
    } catch (const Failure& failure) {
      if (failure.status != Error::Timeout || token_.stop_requested()) throw;
    }
  }
  kill();  // ends any processes that the unit's KillMode has spared
}

void Unit::kill() const {
  for (int look = 0; !is_at_rest() || has_processes(); ++look) {
    if (look % kLooksPerKill == 0) {
      unless_refused([&] { return bus_.call(token_, "KillUnit", "ssi", name_.c_str(), "all", SIGKILL); });
      // Request the stop one poll after the kill: systemd skips ExecStop once it knows that the unit has died.
    } else if (look % kLooksPerKill == 1) {
      unless_refused([&] { return bus_.call(token_, "StopUnit", "ss", name_.c_str(), prepare_stop()); });
    }
    if (!rest(kUnitLook_ms, token_))
      throw Failure(Error::Timeout, "The unit " + name_ + " was killed, but has not ended yet. " + whereabouts());
  }
}

void Unit::forget_failures() const {
  unless_refused([&] { return bus_.call(token_, "ResetFailedUnit", "s", name_.c_str()); });
}

// Reloads systemd only if the unit's files have changed, because a reload stalls systemd. A unit that nothing refers to
// needs no reload: systemd reads its files again anyway.
void Unit::reload_if_changed() const {
  if (get("NeedDaemonReload") != "0") bus_.call(token_, "Reload", "");
}

std::optional<Failure> Unit::failure_of_stop(bool blames_main) const {
  // Unless `blames_main` is set, ignore a failure of the main process: many servers exit with a nonzero status on
  // SIGTERM. systemd's Result names only the first failure, and not which process failed.
  if (!has_failed() || (!blames_main && has_main_failed())) return std::nullopt;
  const std::string result = get_of_service("Result");
  return Failure(result == "timeout" ? kServiceTimeout : kProcessAborted,
                 "The stop of " + name_ + " failed with result \"" + result + "\". " + whereabouts());
}

Failure Unit::ending() const {
  const std::string result = get_of_service("Result");
  const int code = std::stoi(get_of_service("ExecMainCode"));
  const int number = std::stoi(get_of_service("ExecMainStatus"));
  const std::string unit = "The unit " + name_ + ' ';
  if (result == "success")
    return {kServiceNotActive, unit + "exited, or was stopped or restarted from outside the cluster. " + whereabouts()};
  if (number != 0 && (result == "exit-code" || result == "signal" || result == "core-dump"))
    return {kProcessAborted, unit + ending_text(code != CLD_EXITED, number) + ". " + whereabouts()};
  return {result == "timeout" ? kServiceTimeout : kProcessAborted,
          unit + "failed with result \"" + result + "\". " + whereabouts()};
}

}  // namespace clus::runner::processes
