#include "runner/checks/checked_driver.hpp"

#include <algorithm>
#include <thread>

#include "base/log.hpp"
#include "runner/checks/probe.hpp"

namespace clus::runner {
namespace {

constexpr Error kFailsHealthCheck = from_win32(1053);  // ERROR_SERVICE_REQUEST_TIMEOUT

class CheckedDriver final : public Driver {
 public:
  CheckedDriver(std::unique_ptr<Driver> driver, HealthCheck check, std::chrono::milliseconds patience,
                std::chrono::milliseconds first_check)
      : driver_(std::move(driver)), check_(std::move(check)), patience_(patience), first_check_(first_check) {}

  // Starts the service and waits for its health check to pass. Logs why the check fails, because the error after
  // PendingTimeout gives no reason.
  Outcome start(std::stop_token token) override {
    if (Outcome own = driver_->start(token); own.status != Error::None) return own;
    const auto last = std::chrono::steady_clock::now() + first_check_;
    for (std::string told;;) {
      const Verdict verdict = examine(Check::LooksAlive, token);
      if (!verdict.is_of_probe || token.stop_requested()) return verdict.outcome;
      if (first_check_.count() != 0 && std::chrono::steady_clock::now() >= last)
        return {kFailsHealthCheck, verdict.outcome.why + " It has never passed since the start. If the service needs " +
                                       "more time, set the PendingTimeout of its resource."};
      if (told != verdict.outcome.why) log::warning("A start waits. " + verdict.outcome.why);
      told = verdict.outcome.why;
    }
  }

  Outcome check(Check check, std::stop_token token) override { return examine(check, token).outcome; }
  Outcome stop(std::stop_token token) override { return driver_->stop(token); }
  Outcome terminate(std::stop_token token) override { return driver_->terminate(token); }
  bool is_blocked() override { return driver_->is_blocked(); }
  void confirm_stopped() override { driver_->confirm_stopped(); }

 private:
  struct Verdict {
    Outcome outcome{};
    bool is_of_probe = false;  // the service runs, but fails the health check
  };

  // Retries the health check until it passes or `patience_` has elapsed. Each attempt first runs the wrapped driver's
  // own check, which better explains a service that has ended, and whose duration does not count.
  Verdict examine(Check check, const std::stop_token& token) {
    constexpr std::chrono::milliseconds kPause{200};
    auto deadline = std::chrono::steady_clock::now() + patience_;
    for (;; check = Check::IsAlive) {
      const auto asked = std::chrono::steady_clock::now();
      if (Outcome own = driver_->check(check, token); own.status != Error::None) return {std::move(own)};
      deadline += std::chrono::steady_clock::now() - asked;
      const std::string wrong = probe_service(check_, deadline, token);
      if (wrong.empty()) return {};
      std::this_thread::sleep_for(kPause);
      if (token.stop_requested() || std::chrono::steady_clock::now() + kPause >= deadline)
        return {{kFailsHealthCheck, "The health check " + check_.url + " fails: " + wrong + "."}, true};
    }
  }

  const std::unique_ptr<Driver> driver_;
  const HealthCheck check_;
  const std::chrono::milliseconds patience_, first_check_;
};

}  // namespace

std::chrono::milliseconds patience_of_check(std::chrono::milliseconds is_alive_interval) {
  constexpr std::chrono::milliseconds kShortest{5'000}, kLongest{10'000};
  return is_alive_interval.count() == 0 ? kLongest : std::clamp(is_alive_interval, kShortest, kLongest);
}

std::unique_ptr<Driver> with_health_check(std::unique_ptr<Driver> driver, const std::optional<HealthCheck>& check,
                                          std::chrono::milliseconds patience, std::chrono::milliseconds first_check) {
  if (!check) return driver;
  return std::make_unique<CheckedDriver>(std::move(driver), *check, patience, first_check);
}

}  // namespace clus::runner
