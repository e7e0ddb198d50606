#include "node/timekeeping.hpp"

#include <cstdlib>

#include "node/etcd_admin.hpp"
#include "node/status.hpp"

namespace clus::node {

Timekeeping::Timekeeping(Files files, const Settings& settings, Tls tls)
    : files_(std::move(files)), tls_(std::move(tls)) {
  for (const Machine& voter : settings.roster.voters())
    if (voter.id != settings.self.id && follow(settings, voter)) break;
  publish();
}

void Timekeeping::round(const Settings& settings, const std::string& keeper) {
  constexpr Millis kAskEvery_ms = 10'000;
  const Machine* const machine = settings.roster.find(keeper);
  if (machine == nullptr) return;
  if (machine->id == settings.self.id) {
    clock_.lead();
  } else if ((keeper != followed_ || steady_ms() >= ask_again_ms_) && follow(settings, *machine)) {
    followed_ = keeper;
    ask_again_ms_ = steady_ms() + kAskEvery_ms;
  }
  publish();
}

// A late answer says nothing about the present.
bool Timekeeping::follow(const Settings& settings, const Machine& machine) {
  constexpr std::chrono::milliseconds kLimit{500};
  try {
    const Millis asked_ms = steady_ms();
    const Report report =
        ask_json(settings.address_of(machine, machine.port, tls_), kReportTarget, nlohmann::json::object(), kLimit);
    if (report.time_ms == 0 || steady_ms() - asked_ms > kLimit.count()) return false;
    clock_.follow(report.time_ms, report.utc_offset_ms);
    return true;
  } catch (const std::exception&) {
    return false;
  }
}

void Timekeeping::publish() {
  constexpr Millis kNoticeable_ms = 5;
  const ClockSetting setting = clock_.setting();
  if (std::abs(setting.ahead_of_steady_ms - published_.ahead_of_steady_ms) < kNoticeable_ms &&
      setting.utc_offset_ms == published_.utc_offset_ms)
    return;
  write_file(files_.clock(), to_text(setting), 0644);
  published_ = setting;
}

}  // namespace clus::node
