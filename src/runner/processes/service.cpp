#include "runner/processes/service.hpp"

#include "base/text.hpp"
#include "runner/processes/alarm.hpp"

namespace clus::runner::processes {
namespace {

// Throws unless the cluster can run the unit.
void admit(const Unit& unit) {
  const std::string& name = unit.name();
  const std::string state = unit.get("LoadState");
  if (state == "not-found")
    throw Failure(kNoSuchService, "This machine has no unit " + name + ". Install it, or correct ServiceName.");
  if (state == "masked")
    throw Failure(kServiceDisabled, "The unit " + name + " is masked. Run \"systemctl unmask " + name + "\".");
  if (state != "loaded")
    throw Failure(Error::BadConfiguration,
                  "systemd cannot load " + name + ". \"systemctl status " + name + "\" says why.");

  // Under two names a unit would have two locks.
  if (const std::string id = unit.get("Id"); id != name)
    throw Failure(Error::InvalidName, name + " is an alias. Set ServiceName to " + id + '.');
}

Failure failed_start(const Unit& unit, const std::string& result) {
  if (result == "dependency")
    return {kServiceDependencyFailed,
            "A unit that " + unit.name() + " needs has failed. \"systemctl --failed\" names it."};
  if (unit.get_of_service("Result") != "success") return unit.ending();
  return {kServiceNotActive, "The unit " + unit.name() +
                                 " has not stayed active. Its conditions must hold, and Type=oneshot needs "
                                 "RemainAfterExit=yes. " +
                                 unit.whereabouts()};
}

class ServiceDriver final : public Driver {
 public:
  ServiceDriver(const Grant& grant, Voice voice, UnitWatch& watch, UnitGuard& guard)
      : grant_(std::get<ServiceGrant>(grant.what)), alarm_(std::move(voice)), watch_(watch), guard_(guard) {}

  ~ServiceDriver() override { watch_.remove(this); }

  Outcome start(std::stop_token token) override {
    may_run_ = false;
    return outcome_of([&] {
      if (!is_service_name(grant_.unit))
        throw Failure(Error::InvalidName, "\"" + printable(grant_.unit) +
                                              "\" names no service. Set ServiceName to one like nginx.service.");
      if (!has_systemd())
        throw Failure(Error::NotSupported, "This machine does not run systemd, and so cannot start " + grant_.unit +
                                               ". Use a Generic Application or a Generic Script.");
      const Unit unit(watch_.bus(), grant_.unit, token);
      admit(unit);
      may_run_ = true;
      unit.stop();
      guard_.take(unit, grant_.parameters, token);
      unit.forget_failures();  // the cluster counts restarts itself
      const std::string result = unit.start();
      run_ = unit.run();
      if (result != "done" || run_.empty()) throw failed_start(unit, result);
      guard_.locate(unit);
      watch_.add(grant_.unit, run_, this, [this](const Outcome& failure) { alarm_.raise(failure); });
      alarm_.arm();
    });
  }

  Outcome check(Check check, std::stop_token token) override {
    Outcome found = alarm_.failure();
    if (check == Check::LooksAlive || found.status != Error::None) return found;
    for (;;) {  // silence of systemd says nothing about the unit, and so the check hangs
      Outcome asked = outcome_of([&] { found = verify_run(Unit(watch_.bus(), grant_.unit, token), run_); });
      if (asked.status == Error::None) return found;
      if (!rest(200, token)) return asked;
    }
  }

  Outcome stop(std::stop_token token) override { return end(&Unit::stop, token); }
  Outcome terminate(std::stop_token token) override { return end(&Unit::kill, token); }

 private:
  Outcome end(void (Unit::*means)() const, const std::stop_token& token) {
    watch_.remove(this);
    if (!may_run_ || !is_service_name(grant_.unit) || !has_systemd()) return {};
    return outcome_of([&] {
      const Unit unit(watch_.bus(), grant_.unit, token);
      if (unit.get("Id") == grant_.unit) (unit.*means)();  // no runner has started an alias
      guard_.release(unit, token);
      may_run_ = false;
    });
  }

  const ServiceGrant grant_;
  Alarm alarm_;
  UnitWatch& watch_;
  UnitGuard& guard_;
  bool may_run_ = true;  // without a start, an earlier runner may have left it
  std::string run_;
};

}  // namespace

std::unique_ptr<Driver> drive_service(const Grant& grant, Voice voice, UnitWatch& watch, UnitGuard& guard) {
  return std::make_unique<ServiceDriver>(grant, std::move(voice), watch, guard);
}

}  // namespace clus::runner::processes
