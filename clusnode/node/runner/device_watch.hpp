#pragma once
// Reloads fencing.json, and queries the power status of each other machine's fence devices once a minute.
//
// A device that reports "off" for a running machine is wrong: it would release that machine's locks during a mere
// network failure. A wrong device is not used until it reports "on". A marker file in /run preserves that verdict for
// later leases, under which the machine may already be unreachable.
//
// The Fencer owns the DeviceWatch and calls round(). The other methods are thread-safe, and never wait for a fence
// agent.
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

  // Returns a machine's entry in fencing.json, or nothing if the entry is missing or has no devices.
  std::optional<runner::FenceEntry> entry_of(const std::string& machine);
  bool permits_own_fence();  // returns whether this machine may request its own fence after a failed stop
  std::string mistake();     // returns why fencing.json is unusable; empty if it is valid

  bool is_wrong(const std::string& machine, const runner::FenceDevice& device);
  void note_wrong(const std::string& machine, const runner::FenceDevice& device);

  void check_again(const std::string& machine);  // makes the next round() query the machine's working fence devices

  void describe(model::Readiness& readiness);

 private:
  struct Check {
    std::string trouble{};
    bool is_wrong = false;
  };

  struct Watched {
    Check check{};
    bool works = false;
    Millis due_ms = 0;
    std::future<Check> checking{};
    // Discard the result of the running status check, because a fence has since shown that the device controls another
    // machine.
    bool is_overruled = false;
  };

  Path mark_of(const std::string& machine, const runner::FenceDevice& device) const;
  Watched& watched(const Path& mark);
  void record(const Path& mark, const Check& check);
  void tend(const std::string& machine, const runner::FenceDevice& device);
  Check check(const std::string& machine, const runner::FenceDevice& device, Check last);

  const Path file_, marks_;
  SiteLine& site_;
  std::mutex mutex_;  // guards the members below
  std::string mistake_;
  runner::FenceEntries entries_;
  std::map<Path, Watched> watched_;  // state of each fence device, keyed by mark_of()
};

}  // namespace clus::node
