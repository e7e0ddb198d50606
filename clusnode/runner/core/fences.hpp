#pragma once
// The protocol by which runners fence (power off) a machine. One runner stores a request under its lease
// (`model::Shift`). Any machine but the target may execute it, but only the requester executes a test. Its stages are:
//
//                 other roles have left              begin()           finish()
//   Announced <-------------------------> Requested ---------> Begun ----------> Done, and the locks are free
//       |                                   |   ^                |
//       '--> Withdrawn <--------------------'   '----------------'
//            its reason or its requester is gone     fail(), or the executor is lost: the power is in doubt
//
//   - A fence never costs the majority. begin() counts no voter whose own fence has begun or is in doubt, and is
//     committed only if no request has changed since it was read.
//   - Except for a test, begin() commits only while the lock or probe result that justifies the fence is unchanged.
//   - A lock is freed only if it was read before the power went off, is unchanged, and its lease has been closed.
//   - Every change of a request or lock is guarded by its revision, so a stale view or a late message changes nothing.
//
// The store must not be a replica. Nothing here has a thread or a clock. Call tend() from one thread only; any thread
// may call the const methods.
#include <set>

#include "model/state/nodes/agent_probes.hpp"
#include "model/state/nodes/fences.hpp"
#include "model/state/nodes/site_voters.hpp"
#include "runner/core/locks.hpp"

namespace clus::runner {

// How long a fence device is assumed able to obey an unconfirmed "off" late, counted from the request's last change.
inline constexpr Millis kFenceDoubt_ms = 60'000;

// A snapshot of the site's fence requests, leases, locks and stray resources at one revision.
struct FenceView {
  struct Row {
    model::Fence fence;
    store::Revision revision = 0;
  };

  // A resource that may be running on a machine that does not hold its lock.
  struct Stray {
    std::string machine{}, resource_id{};
    store::Revision revision = 0;  // revision of the row with the machine's probe results
  };

  store::Revision revision = 0;
  std::vector<Row> rows{};
  std::vector<model::Shift> shifts{};
  std::vector<Lock> locks{};
  std::vector<Stray> strays{};

  const Row* find(const std::string& machine) const;
  // Returns the machine's latest lease, or a closed lease without an ID if it has none.
  model::Shift shift_of(const std::string& machine) const;
  // Returns the lease with this ID, or a closed lease without an ID if it is no machine's latest.
  model::Shift shift_with(const std::string& id) const;
  std::vector<Lock> locks_of(const std::string& machine) const;
  // Returns whether the machine holds a lock for the resource.
  bool holds(const std::string& machine, const std::string& resource_id) const;
};

// Returns whether the site keeps its majority if `machine` is powered off. Voters that are down, or may lose power by
// another fence, do not count. Always true for a machine that does not vote.
bool keeps_majority(const FenceView& view, const std::string& machine, const model::SiteVoters& voters);

// Returns whether the machine that ran a fence test was lost while the target's power is in doubt, so that other
// machines must restore it.
bool is_abandoned_test(const FenceView& view, const model::Fence& fence);

Result<FenceView> read_fence_view(store::Store& store);

// Creates and executes fence requests on behalf of one lease. request() returns Aborted, and changes nothing, if the
// target's request has changed since `view` was read. begin() also guards all requests, both leases and the reason.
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
    std::vector<model::Fence> wanted{};  // all requests that this runner needs now, in stage Announced or Requested
    std::set<std::string> executing{};   // targets that this runner is fencing now, spelled as in the requests
    // Now by the local steady clock, for timeouts, and by the cluster's, for timestamps.
    Millis now_ms = 0, site_ms = 0;
  };

  Fences(store::Store& store, model::Shift shift) : store_(store), shift_(std::move(shift)) {}

  // Stores the requests in `round.wanted`, withdraws requests whose reason is gone, and reopens requests that their
  // executor has abandoned. Returns the requests that it created or withdrew. The next call retries failed writes.
  std::vector<model::Fence> tend(const FenceView& view, const Round& round);

  // Stores a fence request. If `wanted` names no lock, uses the target's lock for the resource. Fails with InvalidState
  // if the target already has an open request, or the fence is not justified.
  Status request(const FenceView& view, model::Fence wanted, Millis site_ms) const;

  bool may_begin(const FenceView& view, const std::string& machine) const;

  // Claims a fence request; only after a success may the power be switched off. `voters` must be polled after `view`
  // was read, so that an already fenced voter shows as down. Fails with InvalidState if the fence could cost the
  // majority. A test may hit the wrong machine, so for a test every voter must be dispensable.
  Result<Attempt> begin(const FenceView& view, const std::string& machine, const model::SiteVoters& voters) const;

  // Returns the last renewal of the lease that the target had when the attempt began, or nothing once that lease is
  // closed.
  Result<std::optional<Renewal>> last_renewal(const Attempt& attempt) const;

  // Closes the target's lease before its timeout, unless it was renewed after `last`. Call this only if the target is
  // off.
  Status end_lease(const Renewal& last) const;

  // Frees the target's locks and marks the request Done. Call this only if the device has confirmed "off" since
  // begin(). May be repeated. Fails with Busy while the target's lease is open.
  Result<model::Fence> finish(const Attempt& attempt, Millis site_ms) const;

  // Records why this machine could not fence `machine`, before or after begin(). A failed test is withdrawn, not
  // retried.
  Status fail(const std::string& machine, const std::string& trouble) const;

  // Records the result of powering the machine on again after finish(). `trouble` is the error, or empty on success.
  Status note_power_on(const std::string& machine, const std::string& trouble) const;

 private:
  model::Fence tended(const FenceView& view, const FenceView::Row& row, const Round& round);
  Status put(const model::Fence& fence, store::Revision revision, std::vector<store::Guard> guards = {}) const;
  Result<model::Fence> amend(const std::string& machine, const std::function<void(model::Fence&)>& change) const;

  store::Store& store_;
  const model::Shift shift_;
  // By machine: the revision of its fence request, and when that revision was first seen, to time kFenceDoubt_ms.
  std::map<std::string, std::pair<store::Revision, Millis>> seen_;
};

}  // namespace clus::runner
