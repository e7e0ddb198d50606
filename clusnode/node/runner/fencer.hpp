#pragma once
// This machine's part in fencing, following the protocol in runner/core/fences.hpp. The Fencer requests the fence of a
// lost machine that blocks a start, and of its own machine after a failed stop. It also executes stored requests with
// the devices in its fencing.json.
//
//   - The Fencer lives in the lease holder's process, so it acts only until this machine's lease ends.
//   - It makes no request unless some running machine has a device for the target.
//   - It has its own thread, plus one per attempt. The public methods are thread-safe, and never wait for an agent.
#include "node/daemon/rounds.hpp"
#include "node/host/lease_clock.hpp"
#include "node/runner/device_watch.hpp"
#include "node/runner/evacuation.hpp"
#include "runner/core/fences.hpp"

namespace clus::node {

// Time from the beginning of a failed termination until this machine requests its own fence. A termination that fails
// quickly is retried meanwhile.
inline constexpr Millis kFenceAfterStuck_ms = 15'000;

class Fencer {
 public:
  Fencer(const Files& files, SiteLine& site, const model::Shift& shift)
      : site_(site), shift_(shift), devices_(files, site), fences_(site.origin(), shift) {}

  // Requests the fence of a lost machine whose lock `awaited` blocks a start. Call it every second, or the request
  // lapses. Returns the progress as text for the user, which may be empty.
  std::string request(const runner::Lock& awaited, const model::Assignment& assignment);

  // Requests the fence of a lost machine on which the resource may be running without a lock. Call it every second, or
  // the request lapses. Returns the progress as text, which may be empty.
  std::string request_for_stray(const std::string& machine, const model::Assignment& assignment);

  // Replaces the list of resources that this machine has failed to stop for at least kFenceAfterStuck_ms.
  void set_stuck(std::vector<model::Assignment> stuck);

  // Returns a warning that this machine will be fenced, to append to the error of a failed stop. Empty if no fence
  // would follow.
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
    Millis request_ms = 0;  // timestamp of the request last attempted; a new request skips the retry delay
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
  store::Revision followed_ = 0;                 // last processed revision of the request to fence this machine
  std::map<std::string, Execution> executions_;  // by target machine

  std::mutex mutex_;                                           // guards needs_ and stuck_
  std::map<std::pair<std::string, std::string>, Need> needs_;  // by target machine and resource id
  std::vector<model::Assignment> stuck_;

  Rounds rounds_{std::chrono::seconds(1), [this] { round(); }};
};

}  // namespace clus::node
