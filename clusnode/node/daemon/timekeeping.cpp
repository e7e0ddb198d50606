#include "node/daemon/timekeeping.hpp"

#include <cstdlib>

#include "node/site/etcd_admin.hpp"
#include "node/site/status.hpp"

namespace clus::node {

// Deletes the published clock file, which may be from an earlier boot.
Timekeeping::Timekeeping(Files files, Tls tls) : files_(std::move(files)), tls_(std::move(tls)) {
  remove(files_.clock());
}

void Timekeeping::begin(const Settings& settings) {
  const std::lock_guard lock(mutex_);
  for (const Machine& voter : settings.roster.voters())
    if (!clock_.is_set() && voter.id != settings.self.id) follow(settings, voter);
  if (!clock_.is_set()) clock_.follow(own_.now(), own_.utc_offset());
  publish();
}

void Timekeeping::round(const Settings& settings, const std::string& keeper) {
  const Machine* const machine = settings.roster.find(keeper);
  if (machine == nullptr) return;
  const std::lock_guard lock(mutex_);
  if (machine->id == settings.self.id)
    clock_.lead();
  else
    follow(settings, *machine);
  publish();
}

// Sets the clock from another machine's daemon. Ignores a slow response, whose time is too uncertain.
void Timekeeping::follow(const Settings& settings, const Machine& machine) {
  constexpr std::chrono::milliseconds kLimit{500};
  try {
    const Millis asked_ms = steady_ms();
    const Report report = ask_json(settings.address_of(machine, machine.port, tls_), kReportTarget,
                                   nlohmann::json::object(), kLimit, &connections_);
    const Millis believed_ms = clock_.now(), age_ms = steady_ms() - asked_ms;
    if (report.time_ms != 0 && age_ms <= kLimit.count())
      clock_.follow(time_by_answer(report.time_ms, age_ms, believed_ms), report.utc_offset_ms);
  } catch (const std::exception&) {  // no answer; the clock runs on unsynchronized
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
