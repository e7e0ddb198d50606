#include "node/runner/device_watch.hpp"

#include <set>

#include "base/log.hpp"
#include "base/text.hpp"
#include "node/host/lease_clock.hpp"
#include "node/refusal.hpp"
#include "node/runner/fence_agent.hpp"
#include "node/runner/futures.hpp"

namespace clus::node {
namespace {

constexpr Millis kBetweenDeviceChecks_ms = 60'000;

}  // namespace

void DeviceWatch::round() {
  const auto read = runner::read_fence_file(file_);
  const std::lock_guard lock(mutex_);
  mistake_ = read ? "" : site_.self().name + " cannot use its fence agents. " + in_words(read.error());
  entries_ = read ? *read : runner::FenceEntries();
  std::set<Path> current;
  for (const auto& [machine, entry] : entries_) {
    if (same_folded(machine, site_.self().name)) continue;
    for (const runner::FenceDevice& device : entry.devices) {
      if (!device.refusal.empty()) continue;
      current.insert(mark_of(machine, device));
      tend(machine, device);
    }
  }
  std::erase_if(watched_,
                [&](const auto& each) { return !current.contains(each.first) && !is_running(each.second.checking); });
}

std::optional<runner::FenceEntry> DeviceWatch::entry_of(const std::string& machine) {
  const std::lock_guard lock(mutex_);
  const auto entry = runner::fence_entry_of(entries_, machine);
  return entry && !entry->devices.empty() ? entry : std::nullopt;
}

bool DeviceWatch::permits_own_fence() {
  const std::lock_guard lock(mutex_);
  const auto entry = runner::fence_entry_of(entries_, site_.self().name);
  // Refuse if fencing.json is unusable, because it may forbid this fence by after_failed_stop=false.
  return mistake_.empty() && (!entry || entry->after_failed_stop);
}

std::string DeviceWatch::mistake() {
  const std::lock_guard lock(mutex_);
  return mistake_;
}

bool DeviceWatch::is_wrong(const std::string& machine, const runner::FenceDevice& device) {
  const std::lock_guard lock(mutex_);
  return watched(mark_of(machine, device)).check.is_wrong;
}

void DeviceWatch::note_wrong(const std::string& machine, const runner::FenceDevice& device) {
  const std::lock_guard lock(mutex_);
  const Path mark = mark_of(machine, device);
  record(mark, {kWrongDevice, true});
  watched(mark).is_overruled = watched(mark).checking.valid();
}

void DeviceWatch::check_again(const std::string& machine) {
  const runner::FenceEntry entry = entry_of(machine).value_or(runner::FenceEntry{});
  const std::lock_guard lock(mutex_);
  for (const runner::FenceDevice& device : entry.devices)
    if (Watched& it = watched(mark_of(machine, device)); it.works) it.due_ms = 0;
}

void DeviceWatch::describe(model::Readiness& readiness) {
  const std::string& self = site_.self().name;
  const std::lock_guard lock(mutex_);
  if (!mistake_.empty()) readiness.warnings.push_back({"fence", self, mistake_});
  for (const auto& [machine, entry] : entries_) {
    if (same_folded(machine, self) || entry.devices.empty()) continue;
    readiness.fences.push_back(machine);
    const auto works = [&, &name = machine](const runner::FenceDevice& each) {
      return each.refusal.empty() && watched(mark_of(name, each)).works;
    };
    if (entry.after_failed_stop && std::ranges::any_of(entry.devices, works))
      readiness.fences_after_stop.push_back(machine);
    for (std::size_t at = 0; at < entry.devices.size(); ++at) {
      const runner::FenceDevice& device = entry.devices[at];
      const auto& trouble = device.refusal.empty() ? watched(mark_of(machine, device)).check.trouble : device.refusal;
      if (trouble.empty()) continue;
      readiness.warnings.push_back(
          {"fence", machine, self + " could not fence " + machine + ". " + entry.label_of(at) + trouble});
    }
  }
}

// Returns the path of the file that marks a fence device as controlling the wrong machine. The hash uses the machine's
// name as fencing.json spells it. Another spelling would miss the stored marks.
Path DeviceWatch::mark_of(const std::string& machine, const runner::FenceDevice& device) const {
  const auto entry = std::ranges::find_if(entries_, [&](const auto& each) { return same_folded(each.first, machine); });
  std::string all = (entry == entries_.end() ? machine : entry->first) + '\n' + device.agent;
  for (const auto& [name, value] : device.options) all += '\n' + name + '=' + value;
  return marks_ / std::to_string(std::hash<std::string>()(all));
}

DeviceWatch::Watched& DeviceWatch::watched(const Path& mark) {
  const auto [found, is_new] = watched_.try_emplace(mark, Watched{});
  if (std::error_code ignored; is_new && exists(mark, ignored)) found->second.check = {kWrongDevice, true};
  return found->second;
}

void DeviceWatch::record(const Path& mark, const Check& check) try {
  watched(mark).check = check;
  watched(mark).works = check.trouble.empty();
  watched(mark).due_ms = boot_ms() + (check.trouble.empty() ? kBetweenDeviceChecks_ms : kAfterDeviceTrouble_ms);
  if (!check.is_wrong) {
    remove(mark);
    return;
  }
  make_folder(marks_, 0700);
  write_file(mark, "", 0600);
} catch (const std::exception& failure) {
  log::warning(failure.what());
}

void DeviceWatch::tend(const std::string& machine, const runner::FenceDevice& device) {
  const Path mark = mark_of(machine, device);
  Watched& it = watched(mark);
  if (has_result(it.checking))
    if (const Check found = it.checking.get(); !std::exchange(it.is_overruled, false)) record(mark, found);
  if (!it.checking.valid() && boot_ms() >= it.due_ms)
    it.checking = std::async(std::launch::async, &DeviceWatch::check, this, machine, device, it.check);
}

DeviceWatch::Check DeviceWatch::check(const std::string& machine, const runner::FenceDevice& device, Check last) {
  try {
    if (must(read_roster(site_.origin())).find(machine) == nullptr)
      return {"It is not a machine of the site.", last.is_wrong};
    if (is_powered_on(device)) return {};
    // A device that reports "off" while the machine renews its heartbeat controls the wrong machine. Query it again
    // after the heartbeat, because the machine may have booted in between.
    const bool is_wrong = last.is_wrong || (site_.renews_heartbeat(machine) && !is_powered_on(device));
    return is_wrong ? Check{kWrongDevice, true} : Check{};
  } catch (const Refusal& refusal) {
    last.trouble = log_and_summarize(refusal);
    return last;
  }
}

}  // namespace clus::node
