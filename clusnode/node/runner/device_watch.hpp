#pragma once
// Follows fencing.json, and asks each device of another machine for its power once a minute.
//
// A device that reports "off" for a running machine is wrong: it would free that machine's locks as soon as it is cut
// off. It is not used until it reports "on". A file in /run tells later shifts, which could no longer find out.
//
// The Fencer owns it and calls round(). The other methods are for any thread, and none waits for an agent.
#include <future>
#include <map>
#include <mutex>

#include "model/state/nodes/readiness.hpp"
#include "node/runner/site_line.hpp"
#include "runner/permissions/fence_file.hpp"

namespace clus::node {

inline constexpr char kWrongDevice[] =
    "The agent reports that the power is off, although the machine was running. Its options may name another machine.";
inline constexpr Millis kAfterDeviceTrouble_ms = 10'000;

class DeviceWatch {
 public:
  DeviceWatch(const Files& files, SiteLine& site)
      : file_(files.fence_agents()), marks_(files.runner_run() / "wrong-fence-devices"), site_(site) {}

  void round();

  std::optional<runner::FenceEntry> entry_of(const std::string& machine);  // only one that has devices
  bool permits_own_fence();                                                // after a failed stop
  std::string mistake();                                                   // why the file cannot be used; empty: it can

  bool is_wrong(const std::string& machine, const runner::FenceDevice& device);
  void note_wrong(const std::string& machine, const runner::FenceDevice& device);

  void check_again(const std::string& machine);  // in the next round: those of its devices that seem to work

  void describe(model::Readiness& readiness);

 private:
  struct Check {
    std::string trouble{};
    bool is_wrong = false;
  };

  struct Watched {
    Check check{};
    bool works = false;  // it has passed its last check
    Millis due_ms = 0;
    std::future<Check> checking{};
    bool is_overruled = false;  // the running check began before a fence showed the device to be wrong
  };

  Path mark_of(const std::string& machine, const runner::FenceDevice& device) const;
  Watched& watched(const Path& mark);
  void record(const Path& mark, const Check& check);
  void tend(const std::string& machine, const runner::FenceDevice& device);
  Check check(const std::string& machine, const runner::FenceDevice& device, Check last);

  const Path file_, marks_;
  SiteLine& site_;
  std::mutex mutex_;  // of what follows
  std::string mistake_;
  runner::FenceEntries entries_;
  std::map<Path, Watched> watched_;  // by mark
};

}  // namespace clus::node
