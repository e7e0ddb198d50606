#pragma once
// Has systemd kill the cluster's units when the runner ends. No process of the runner has to run for that.
//
//   the runner ends --> the kernel kills the one process of GUARD.scope --> systemd stops what is bound to the scope:
//                       first GUARD.service, whose ExecStop kills the units that are listed in a folder, then the units
//
// So the units keep their own way to stop, and a runner that ends during such a stop still takes them along. A unit
// whose lock lingers is only stopped, and not killed. If a dependent lingers too, it is left to the next runner.
#include <filesystem>
#include <memory>
#include <mutex>
#include <string>

#include "runner/processes/drop_in.hpp"
#include "runner/processes/enclosure.hpp"
#include "runner/processes/unit.hpp"

namespace clus::runner::processes {

// May be used from several threads. Methods throw a Failure.
class UnitGuard {
 public:
  UnitGuard(Bus& bus, std::filesystem::path folder);

  // Lists a unit that is at rest, and gives it its drop-in.
  void take(const Unit& unit, const UnitOptions& options, const std::stop_token& token);

  // Keeps sockets, timers and everything else from starting the unit, until it is taken again or released.
  void forbid_start(const Unit& unit);

  // systemd runs no ExecStop for a start that is cut short. So that is noted, also for the next runner.
  void open_start(const Unit& unit) { put_file(start_note_of(unit), ""); }
  void close_start(const Unit& unit) { std::filesystem::remove(start_note_of(unit)); }
  bool is_start_open(const Unit& unit) const { return std::filesystem::exists(start_note_of(unit)); }

  // For a unit that lingers and is at rest. Notes a stop command that has failed, which outlasts a start that fails.
  void note_failed_stop(const Unit& unit);
  bool has_failed_stop(const Unit& unit) const { return std::filesystem::exists(stop_note_of(unit)); }
  void forget_failed_stop(const Unit& unit) { std::filesystem::remove(stop_note_of(unit)); }

  // Notes the control group of a unit that has started, by which it is killed sooner.
  void locate(const Unit& unit);

  // Makes a unit that is at rest what it was before.
  void release(const Unit& unit, const std::stop_token& token);

  // Kills and releases the units of earlier runners. One that does not end in time stays listed, and cannot start
  // unless it is taken again. So does one whose lock lingers, unless it has stopped cleanly.
  void release_leftovers(const std::stop_token& token);

 private:
  std::unique_lock<std::timed_mutex> await_turn(const std::stop_token& token);
  std::filesystem::path permit_of(const Unit& unit) const { return folder_ / (unit.name() + ".permit"); }
  std::filesystem::path start_note_of(const Unit& unit) const { return folder_ / (unit.name() + ".open"); }
  std::filesystem::path stop_note_of(const Unit& unit) const { return folder_ / (unit.name() + ".owed"); }
  std::string guard_of(const std::string& unit) const;
  void post(const std::stop_token& token);

  Bus& bus_;
  const std::filesystem::path folder_;  // has the script, and the files of each unit
  std::timed_mutex mutex_;              // one reload serves all who wait for it
  std::string name_;
  std::unique_ptr<Enclosure> sentinel_;
};

}  // namespace clus::runner::processes
