#include "runner/processes/service.hpp"

#include <atomic>
#include <utility>

#include "runner/processes/alarm.hpp"
#include "runner/processes/unit_kind.hpp"

namespace clus::runner::processes {
namespace {

Failure failed_start(const Unit& unit, const std::string& result) {
  if (result == "dependency")
    return {kServiceDependencyFailed, "A dependency of " + unit.name() + " failed. \"systemctl --failed\" lists it."};
  if (unit.get_of_service("Result") != "success") return unit.ending();
  return {kServiceNotActive,
          "The unit " + unit.name() +
              " did not stay active. Its conditions must be met, and Type=oneshot needs RemainAfterExit=yes. " +
              unit.whereabouts()};
}

class ServiceDriver final : public Driver {
 public:
  ServiceDriver(const Grant& grant, Voice voice, UnitWatch& watch, UnitGuard& guard)
      : grant_(std::get<ServiceGrant>(grant.what)),
        lingers_(grant.lingers),
        alarm_(std::move(voice)),
        watch_(watch),
        guard_(guard) {}

  ~ServiceDriver() override { watch_.remove(this); }

  Outcome start(std::stop_token token) override {
    may_run_ = false;
    return outcome_of([&] {
      const Unit unit(watch_.bus(), grant_.unit, token);
      admit(unit);
      may_run_ = true;
      const bool was_starting = unit.get("ActiveState") == "activating" || guard_.is_start_open(unit);
      unit.stop();
      if (lingers_) guard_.note_failed_stop(unit);
      const bool owes_stop =
          lingers_ && (was_starting || unit.has_failed_after_start() || guard_.has_failed_stop(unit));
      guard_.take(unit, {grant_.parameters, lingers_, false, grant_.outlasts_runner}, token);
      if (!lingers_ && !grant_.ends_with_processes && needs_stop_command(unit))
        throw Failure(Error::BadConfiguration, "The file of " + unit.name() + " has just changed. Start it again.");
      if (lingers_) guard_.open_start(unit);
      unit.forget_failures();  // the cluster counts restarts itself
      const std::string result = run_start_job(unit, owes_stop);
      run_ = unit.run();
      if (result != "done" || run_.empty()) throw failed_start(unit, result);
      guard_.forget_failed_stop(unit);  // the next stop is the first of this run
      follow(unit);
      alarm_.arm();
    });
  }

  Outcome check(Check check, std::stop_token token) override {
    if (check == Check::AfterMaintenance) {
      watch_.remove(this);
      alarm_.reset();
    }
    Outcome found = alarm_.failure();
    if (check == Check::LooksAlive || found.status != Error::None) return found;
    for (;;) {  // silence of systemd says nothing about the unit, and so the check hangs
      Outcome asked = outcome_of([&] {
        const Unit unit(watch_.bus(), grant_.unit, token);
        found = check == Check::AfterMaintenance ? adopt_run(unit) : verify_run(unit, run_);
      });
      if (asked.status == Error::None) return found;
      if (!rest(200, token)) return asked;
    }
  }

  Outcome stop(std::stop_token token) override {
    return end(token, [&](const Unit& unit) {
      const bool had_ended = unit.is_at_rest();
      unit.stop();
      if (lingers_ && (had_ended || guard_.is_start_open(unit))) confirm_stop(unit, token);
      if (const auto failure = had_ended ? std::nullopt : unit.failure_of_stop(lingers_)) throw Failure(*failure);
    });
  }

  Outcome terminate(std::stop_token token) override {
    const bool is_confirmed = is_confirmed_.exchange(false);
    return end(token, [&](const Unit& unit) {
      if (!lingers_) return unit.kill();
      const bool accepts_confirmation = is_confirmed && unit.is_at_rest();
      unit.stop();
      if (accepts_confirmation)
        forgiven_ = kConfirmedByRoot;
      else
        confirm_stop(unit, token);
    });
  }

  void confirm_stopped() override { is_confirmed_ = true; }

 private:
  // A start stays open unless systemd has completed it or given it up. After a run that did not stop cleanly, a start
  // that fails or is skipped stays open too, so that the stop commands have to succeed.
  std::string run_start_job(const Unit& unit, bool owes_stop) {
    std::string result;
    try {
      result = unit.start();
    } catch (const BusRefusal&) {
      if (!owes_stop) guard_.close_start(unit);
      throw;
    }
    if (result == "canceled" || result == "timeout") return result;  // of the job, and not of the unit
    if (owes_stop && unit.run().empty()) return result;
    guard_.close_start(unit);
    has_start_failed_ = result != "done";
    return result;
  }

  void follow(const Unit& unit) {
    guard_.locate(unit);
    watch_.add(grant_.unit, run_, this, [this](const Outcome& failure) { alarm_.raise(failure); });
  }

  Outcome adopt_run(const Unit& unit) {
    unit.await_change();
    run_ = unit.run();
    if (run_.empty()) return outcome_of([&] { throw unit.ending(); });
    follow(unit);
    return outcome_of([this] { alarm_.arm(); });
  }

  // Only a unit that has started and is inactive has run its stop commands to their end. Root's "systemctl reset-failed"
  // makes it inactive, too. Commands that have failed are not repeated: a unit has no probe that could show whether they
  // would skip a part.
  void confirm_stop(const Unit& unit, const std::stop_token& token) {
    guard_.note_failed_stop(unit);
    if (!unit.has_failed() && !guard_.is_start_open(unit)) {
      if (guard_.has_failed_stop(unit)) forgiven_ = kConfirmedByRoot;
      return;
    }
    if (!guard_.has_failed_stop(unit)) run_stop_commands(unit, token);
    if (!guard_.has_failed_stop(unit) && !unit.has_failed()) return;
    const auto failure = unit.failure_of_stop(true);
    if (!failure) throw Failure(kProcessAborted, "An earlier stop of " + unit.name() + " has failed. Its lock stays.");
    if (has_start_failed_) {  // exception 2 of core/agent_rules.cpp, with the same argument
      forgiven_ = std::string("Its start had failed. ") + failure->what();
      return;
    }
    guard_.close_start(unit);
    throw Failure(failure->status, failure->what() +
                                       std::string(" Its lock stays. If you have stopped the service yourself, ") +
                                       "confirm that by: systemctl reset-failed " + unit.name());
  }

  // systemd runs them only after a start.
  void run_stop_commands(const Unit& unit, const std::stop_token& token) {
    guard_.take(unit, {.parameters = grant_.parameters, .lingers = true, .only_stops = true}, token);
    const Outcome started = outcome_of([&] { unit.start_alone(); });
    guard_.forbid_start(unit);
    if (started.status != Error::None) throw Failure(started.status, started.why);
    guard_.close_start(unit);
    unit.stop();
    guard_.note_failed_stop(unit);
  }

  Outcome end(const std::stop_token& token, const std::function<void(const Unit&)>& means) {
    watch_.remove(this);
    if (!may_run_ || !is_service_name(grant_.unit) || !has_systemd()) return {};
    Outcome outcome = outcome_of([&] {
      const Unit unit(watch_.bus(), grant_.unit, token);
      guard_.forbid_start(unit);
      if (guard_.is_start_open(unit) && !unit.run().empty()) guard_.close_start(unit);
      if (unit.get("Id") == grant_.unit) means(unit);  // no runner has started an alias
      guard_.release(unit, token);
      may_run_ = false;
    });
    if (outcome.status == Error::None) outcome.why = forgiven_;
    return outcome;
  }

  const ServiceGrant grant_;
  const bool lingers_;
  Alarm alarm_;
  UnitWatch& watch_;
  UnitGuard& guard_;
  bool may_run_ = true;  // without a start, an earlier runner may have left it
  bool has_start_failed_ = false;
  std::atomic<bool> is_confirmed_{false};
  std::string forgiven_;  // why a failed stop keeps no lock
  std::string run_;
};

}  // namespace

std::unique_ptr<Driver> drive_service(const Grant& grant, Voice voice, UnitWatch& watch, UnitGuard& guard) {
  return std::make_unique<ServiceDriver>(grant, std::move(voice), watch, guard);
}

}  // namespace clus::runner::processes
