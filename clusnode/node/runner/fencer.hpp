#pragma once
// This machine's part in fencing, by the rules of runner/core/fences.hpp. It requests the fence of a lost machine that
// a start waits for, and its own after a failed stop. It executes any request for which it has a device.
//
//   - It lives in the process of a shift, so it acts only while this machine is with the majority.
//   - It requests nothing that no running machine has a device for.
//   - It has a thread of its own, and one for each execution. The public methods are for any other, and none waits for
//     an agent.
#include "node/daemon/rounds.hpp"
#include "node/host/lease_clock.hpp"
#include "node/runner/device_watch.hpp"
#include "node/runner/evacuation.hpp"
#include "runner/core/fences.hpp"

namespace clus::node {

// From the begin of a termination to the request, if it has failed by then. A quick one is repeated meanwhile.
inline constexpr Millis kFenceAfterStuck_ms = 15'000;

class Fencer {
 public:
  Fencer(const Files& files, SiteLine& site, const model::Shift& shift)
      : site_(site), shift_(shift), devices_(files, site), fences_(site.origin(), shift) {}

  // To be called each second while the start of an assignment waits for that lock, whose machine has no open shift.
  // Returns what is being done, in whole sentences; empty: nothing.
  std::string request(const runner::Lock& awaited, const model::Assignment& assignment);

  // The same for a lost machine on which the resource may run without a lock.
  std::string request_for_stray(const std::string& machine, const model::Assignment& assignment);

  // Sets all resources that have been stuck on this machine for kFenceAfterStuck_ms.
  void set_stuck(std::vector<model::Assignment> stuck);

  // Returns a sentence to append to the error of a failed stop; empty: no fence would follow.
  std::string announce(const model::Assignment& assignment);

  void describe(model::Readiness& readiness) { devices_.describe(readiness); }

 private:
  struct Need {
    model::Fence fence{};
    Millis from_ms = 0, until_ms = 0;
    std::string progress{};
  };

  struct Execution {
    std::future<bool> has_failed{};
    Millis request_ms = 0;  // tells one request from the next
    Millis rests_until_ms = 0;
  };

  std::string note_need(const model::Fence& fence);
  void round();
  void follow_own_request();
  bool has_work();
  std::vector<model::Fence> wanted_for_starts(const runner::FenceView& view);
  bool fences_for(const runner::FenceView& view, const model::Assignment& stuck);
  std::optional<model::Fence> wanted_for_stops(const runner::FenceView& view);
  bool is_offered(const runner::FenceView& view, const model::Fence& fence);
  void execute(const model::Fence& fence);
  void undo_test(const model::Fence& test);
  void launch(const model::Fence& fence, std::function<bool()> attempt);

  SiteLine& site_;
  const model::Shift shift_;
  const Millis began_ms_ = boot_ms();
  DeviceWatch devices_;
  runner::Fences fences_;
  Evacuation evacuation_;
  store::Revision followed_ = 0;                 // of this machine's request
  std::map<std::string, Execution> executions_;  // by machine

  std::mutex mutex_;                                           // of the next two
  std::map<std::pair<std::string, std::string>, Need> needs_;  // by machine and resource
  std::vector<model::Assignment> stuck_;

  Rounds rounds_{std::chrono::seconds(1), [this] { round(); }};
};

}  // namespace clus::node
