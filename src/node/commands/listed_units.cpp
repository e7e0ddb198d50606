#include "node/commands/listed_units.hpp"

#include <iostream>
#include <set>

#include "node/commands/steps.hpp"
#include "node/host/units.hpp"
#include "runner/permissions/rules_file.hpp"
#include "runner/processes/drop_in.hpp"
#include "runner/processes/unit_kind.hpp"

namespace clus::node {
namespace {

namespace processes = runner::processes;
using UnitNames = std::set<std::string>;

constexpr char kUnitFolder[] = "/etc/systemd/system";

bool manages_units(const Files& files) {
  return files.root == Files().root && ::geteuid() == 0 && processes::has_systemd();
}

Path standby_drop_in_of(const std::string& unit) {
  return Path(kUnitFolder) / (unit + ".d") / processes::kStandbyDropIn;
}

UnitNames units_with_drop_in() {
  UnitNames found;
  std::error_code ignored;
  for (const auto& entry : std::filesystem::directory_iterator(kUnitFolder, ignored))
    if (entry.path().extension() == ".d" && exists(entry.path() / processes::kStandbyDropIn, ignored))
      found.insert(entry.path().stem());
  return found;
}

// Nothing: the file has a mistake.
std::optional<UnitNames> listed_units(const Files& files) {
  UnitNames listed;
  if (!exists(files.settings()) || !exists(files.permissions())) return listed;
  const auto text = runner::read_rules_text(files.permissions());
  if (!text) return std::nullopt;
  const auto rules = runner::parse_rules(*text, files.permissions());
  if (!rules) return std::nullopt;
  for (const runner::Entry& entry : rules->entries)
    if (const auto* unit = std::get_if<runner::UnitEntry>(&entry)) listed.insert(unit->unit);
  return listed;
}

bool runs_outside_cluster(const processes::Unit& unit) {
  return !unit.is_at_rest() && !exists(processes::drop_in_of(unit.get("Id")));
}

// A unit that only waits for its start, as at a boot, meets the drop-in by itself.
void stop_outside_cluster(const processes::Unit& unit) {
  if (unit.get("ActiveState") == "inactive" || !runs_outside_cluster(unit)) return;
  say("Stopping " + unit.name() + ", which runs outside the cluster.");
  unit.stop();
  if (const auto failure = unit.failure_of_stop(false))
    std::cerr << "clusnode: " << failure->what() << " Make sure that the service has ended.\n";
}

void give_drop_in_to(const UnitNames& wanted) {
  const UnitNames present = units_with_drop_in();
  if (present == wanted) return;
  for (const std::string& name : present) {
    if (wanted.contains(name)) continue;
    remove(standby_drop_in_of(name));
    ::rmdir(standby_drop_in_of(name).parent_path().c_str());  // unless it has others
    say(name + " can start without the cluster again. If it is enabled, it starts at the next boot.");
  }
  for (const std::string& name : wanted) {
    if (present.contains(name)) continue;
    const Path file = standby_drop_in_of(name);
    if (!exists(file.parent_path())) make_folder(file.parent_path(), 0755);
    write_file(file, processes::standby_drop_in_text(), 0644);
    say("From now on, only the cluster starts " + name + " on this machine.");
  }
  const runner::Outcome outcome = processes::outcome_of([&] {
    processes::Bus bus([](const std::string&) {});
    bus.call({}, "Reload", "");
    for (const std::string& name : wanted)
      if (!present.contains(name)) stop_outside_cluster({bus, name, {}});
  });
  if (outcome.status != Error::None) throw Refusal(outcome.why);
}

void with_allowlist_locked(const Files& files, const std::function<void()>& work) {
  if (!exists(files.runner_run())) make_folder(files.runner_run(), 0755);
  std::optional<ProcessLock> lock;
  insist("no other command changes " + files.permissions().string(), std::chrono::minutes(10),
         [&] { lock.emplace(files.permissions_lock(), "Another one does."); });
  work();
}

}  // namespace

// What systemd does not tell now is left to the start.
void check_unit(const Files& files, const std::string& name) {
  if (!manages_units(files)) return;
  std::optional<processes::Failure> flaw;
  processes::outcome_of([&] {
    processes::Bus bus([](const std::string&) {});
    const processes::Unit unit(bus, name, {});
    flaw = processes::flaw_of_name(unit);
    if (flaw) return;
    if (processes::needs_stop_command(unit))
      say("Only its stop command ends " + name + ". Without --ends-with-processes, a failover waits until that has " +
          "succeeded, or until a lost machine is off.");
    if (runs_outside_cluster(unit)) say("Take care: " + name + " runs outside the cluster. Allowing it stops it.");
  });
  if (flaw) throw Refusal(std::string("It is not allowed. ") + flaw->what());
}

// systemd does not tell of a change while this runs, so it looks again.
void sync_listed_units(const Files& files) {
  if (!manages_units(files)) return;
  for (auto listed = listed_units(files); listed;) {
    give_drop_in_to(*listed);
    if (const auto before = std::exchange(listed, listed_units(files)); before == listed) return;
  }
}

void lock_and_sync_listed_units(const Files& files) {
  if (manages_units(files)) with_allowlist_locked(files, [&] { sync_listed_units(files); });
}

void release_listed_units(const Files& files) {
  if (!manages_units(files)) return;
  if (has_unit(files, kAllowlistPathUnit)) tell_systemd("stop", {kAllowlistPathUnit, kAllowlistUnit});
  if (!units_with_drop_in().empty()) with_allowlist_locked(files, [] { give_drop_in_to({}); });
}

}  // namespace clus::node
