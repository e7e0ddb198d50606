#include "runner/network/name_driver.hpp"

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <thread>
#include <utility>

#include "base/log.hpp"
#include "runner/network/dns_update.hpp"

namespace clus::runner::network {
namespace {

constexpr std::chrono::seconds kFirstRetry{1}, kLongestRetry{300}, kRefresh{24 * 3'600};

class NameDriver final : public Driver {
 public:
  NameDriver(NameGrant grant, Voice voice) : grant_(std::move(grant)), voice_(std::move(voice)) {}

  Outcome start(std::stop_token) override {
    if (grant_.dns && !grant_.addresses.empty())
      registrar_ = std::jthread([this](const std::stop_token& token) { keep_registered(token); });
    return {};
  }

  Outcome check(Check, std::stop_token) override { return {}; }

  Outcome stop(std::stop_token) override {
    registrar_ = {};
    return {};
  }

  Outcome terminate(std::stop_token token) override { return stop(std::move(token)); }

 private:
  void keep_registered(const std::stop_token& token) const {
    std::mutex mutex;
    std::unique_lock lock(mutex);
    std::condition_variable_any never;
    std::optional<Error> told;
    for (std::chrono::seconds retry = kFirstRetry; !token.stop_requested();) {
      const Outcome outcome = register_name(grant_, token);
      if (token.stop_requested()) return;
      if (std::exchange(told, outcome.status) != outcome.status) tell(outcome);
      const bool has_worked = outcome.status == Error::None;
      never.wait_for(lock, token, has_worked ? kRefresh : retry, [] { return false; });
      retry = has_worked ? kFirstRetry : std::min(2 * retry, kLongestRetry);
    }
  }

  void tell(const Outcome& outcome) const {
    const std::string where = " in the zone " + grant_.dns->zone + " at " + grant_.dns->address.text() + '.';
    if (outcome.status == Error::None)
      log::info("The name " + grant_.label + " is registered" + where);
    else
      log::warning("The name " + grant_.label + " cannot be registered" + where + ' ' + outcome.why);
    voice_.finds({{"StatusDNS", std::to_string(to_win32(outcome.status))}});
  }

  const NameGrant grant_;
  const Voice voice_;
  std::jthread registrar_;
};

}  // namespace

std::unique_ptr<Driver> drive_name(const NameGrant& grant, Voice voice) {
  return std::make_unique<NameDriver>(grant, std::move(voice));
}

}  // namespace clus::runner::network
