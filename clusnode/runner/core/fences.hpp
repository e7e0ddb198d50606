#pragma once
// How runners agree to power a machine off. One shift stores a request, and any other machine may carry it out.
//
//                 other roles have left              begin()           finish()
//   Announced <-------------------------> Requested ---------> Begun ----------> Done, and the locks are free
//       |                                   |   ^                |
//       '--> Withdrawn <--------------------'   '----------------'
//            its reason or its requester is gone     fail(), or the executor is lost: the power is in doubt
//
//   - A fence never costs the majority. begin() counts no voter whose own fence has begun or is in doubt, and is
//     committed only if no request has changed since it was read.
//   - A request names the row that is in the way, and begin() is committed only while that row is unchanged.
//   - A lock is freed only if it was read before the power went off, is unchanged, and its shift has been closed.
//   - Every change is guarded by the revision of its row, so a stale view or a late message changes nothing.
//
// The store must not be a copy. Nothing here has a thread or a clock. tend() is for one thread, and the const methods
// are for any.
#include <set>

#include "model/state/nodes/agent_probes.hpp"
#include "model/state/nodes/fences.hpp"
#include "model/state/nodes/site_voters.hpp"
#include "runner/core/locks.hpp"

namespace clus::runner {

// So long after the last change of its request, a device may still obey an "off" that it has not confirmed.
inline constexpr Millis kFenceDoubt_ms = 60'000;

// The requests, shifts, locks and strays of the site at one revision.
struct FenceView {
  struct Row {
    model::Fence fence;
    store::Revision revision = 0;
  };

  // A resource that may run on a machine without its lock.
  struct Stray {
    std::string machine{}, resource_id{};
    store::Revision revision = 0;  // of the machine's AgentProbes
  };

  store::Revision revision = 0;
  std::vector<Row> rows{};
  std::vector<model::Shift> shifts{};
  std::vector<Lock> locks{};
  std::vector<Stray> strays{};

  const Row* find(const std::string& machine) const;
  model::Shift shift_of(const std::string& machine) const;  // a closed one without an id if it has none
  model::Shift shift_with(const std::string& id) const;     // likewise, if that is not the last of a machine
  std::vector<Lock> locks_of(const std::string& machine) const;
  bool holds(const std::string& machine, const std::string& resource_id) const;  // a lock of it
};

// Returns whether the site can lose the machine, beside those that are down or may go off by another request.
bool keeps_majority(const FenceView& view, const std::string& machine, const model::SiteVoters& voters);

// Returns whether the executor of a test has just been lost, so that others have to restore the power.
bool is_abandoned_test(const FenceView& view, const model::Fence& fence);

Result<FenceView> read_fence_view(store::Store& store);

// The requests as one shift makes and executes them. Aborted: the view is out of date, and nothing has changed.
class Fences {
 public:
  struct Attempt {
    std::string machine{}, target_shift{};
    std::vector<Lock> locks{};
  };

  struct Renewal {
    Pulse pulse{};
    store::Revision revision = 0;
  };

  struct Round {
    std::vector<model::Fence> wanted{};  // all that this shift has a reason for now: Announced or Requested
    std::set<std::string> executing{};   // machines, spelled as in their rows, for which this shift has an attempt
    Millis now_ms = 0, site_ms = 0;      // a steady clock, and the time for the record
  };

  Fences(store::Store& store, model::Shift shift) : store_(store), shift_(std::move(shift)) {}

  // Stores what is wanted, withdraws what has lost its reason, and reopens what an executor has abandoned. Returns the
  // requests that it has made or withdrawn. What fails is left to the next call.
  std::vector<model::Fence> tend(const FenceView& view, const Round& round);

  // A request that names no lock gets the one that the machine holds for its resource.
  // InvalidState: the machine has an open request already, or the reason does not hold.
  Status request(const FenceView& view, model::Fence wanted, Millis site_ms) const;

  bool may_begin(const FenceView& view, const std::string& machine) const;

  // Only after a success may the power be switched off. The voters must have been asked after the view was read, so
  // that a fence which is Done shows in them. InvalidState: the majority may need the machine's vote. A test may
  // hit any machine, so it needs a majority without any one of them.
  Result<Attempt> begin(const FenceView& view, const std::string& machine, const model::SiteVoters& voters) const;

  // Returns nothing once the shift against which the attempt began is closed.
  Result<std::optional<Renewal>> last_renewal(const Attempt& attempt) const;

  // Closes that shift before its hold time is over, unless it has renewed again. Only for a machine that is off.
  Status end_lease(const Renewal& last) const;

  // For a device that has confirmed "off" since begin(). Busy: the machine's shift is still open. May be repeated.
  Result<model::Fence> finish(const Attempt& attempt, Millis site_ms) const;

  // Records why this machine has failed, before or after begin(). A test is not tried again.
  Status fail(const std::string& machine, const std::string& trouble) const;

  // After finish(). An empty trouble: the power is on again.
  Status note_power_on(const std::string& machine, const std::string& trouble) const;

 private:
  model::Fence tended(const FenceView& view, const FenceView::Row& row, const Round& round);
  Status put(const model::Fence& fence, store::Revision revision, std::vector<store::Guard> guards = {}) const;
  Result<model::Fence> amend(const std::string& machine, const std::function<void(model::Fence&)>& change) const;

  store::Store& store_;
  const model::Shift shift_;
  std::map<std::string, std::pair<store::Revision, Millis>> seen_;  // by machine: its row, and since when
};

}  // namespace clus::runner
