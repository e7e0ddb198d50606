#include "model/hosting/settle.hpp"

#include <algorithm>
#include <map>
#include <new>

#include "model/ground/keys.hpp"
#include "model/hosting/replay_clock.hpp"
#include "model/state/groups/backlog.hpp"
#include "model/state/standing.hpp"

namespace clus::model {
namespace {

constexpr std::size_t kGroupsAtOnce = 128;  // the most groups that one transaction re-evaluates

// The most transactions that apply overdue timers as of their original due times. Remaining timers apply as of the
// present.
constexpr int kMomentsReplayed = 1'000;

// Detects a group whose timers recur faster than they are applied, so that catching up would never end. Many groups
// that are each late once do not count, nor does a clock jump or a retry.
class LagWatch {
 public:
  void note(const Agenda& agenda, Millis due_ms, Millis now_ms) {
    const Millis lag_ms = now_ms - due_ms;
    if (lag_ms < kStep_ms) return;
    for (const std::string& entry : agenda.due_by(due_ms, 1)) {
      Worst& worst = by_group_[keys::agenda_group(entry)];
      if (due_ms > worst.due_ms && lag_ms >= worst.lag_ms + kStep_ms) worst = {due_ms, lag_ms, worst.steps + 1};
      if (worst.steps >= kSteps) keeps_growing_ = true;
    }
  }
  bool keeps_growing() const { return keeps_growing_; }

 private:
  static constexpr Millis kStep_ms = 250;
  static constexpr int kSteps = 8;

  struct Worst {
    Millis due_ms = 0;
    Millis lag_ms = 0;
    int steps = 0;
  };
  std::map<std::string, Worst> by_group_;
  bool keeps_growing_ = false;
};

}  // namespace

Status settle_groups(Context context, const std::string& cluster_id, const OtherChanges& others) {
  context.only_looks = true;
  // The cutoff for timers once this call stops applying them at their original times, so that a fast-recurring timer
  // cannot block the caller forever.
  Millis end_ms = context.clock.now();
  bool replays = true;
  int moments = 0;
  LagWatch lag;
  // A part of a larger transaction leaves to its caller what does not fit.
  for (bool more = true; more && !(context.whole && is_full(*context.whole)); ++moments) {
    const Status done = run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
      const Millis now_ms = context.clock.now();
      const Agenda agenda(tx, cluster_id);
      const Agenda::Next next = agenda.next(now_ms);
      const bool is_due = next.work == Agenda::Work::Due;
      if (is_due && replays) {
        if (next.at_ms > end_ms) lag.note(agenda, next.at_ms, now_ms);
        replays = moments < kMomentsReplayed && !lag.keeps_growing();
        if (!replays) end_ms = now_ms;
      }
      const Millis until_ms = is_due && replays ? next.at_ms : std::min(end_ms, now_ms);
      const bool has_backlog = next.work == Agenda::Work::Backlog;
      more = !has_backlog && others && others(tx, until_ms);
      if (more || next.work == Agenda::Work::None || !standing_cluster(tx, cluster_id)) return {};
      // No sync is needed: timers whose commit is lost in a power failure become due again.
      tx.leave_durability_to_later();
      if (is_due && !replays) {
        const ReplayClock then(context.clock, until_ms);
        more = Hosting(tx, looking_at(context, then), cluster_id).advance_all(kGroupsAtOnce);
        return {};
      }
      Hosting hosting(tx, context, cluster_id);
      if (has_backlog) {
        hosting.work_off_backlog();
        more = true;
        return {};
      }
      more = is_due ? hosting.advance_first(kGroupsAtOnce) : hosting.follow_clock(kGroupsAtOnce);
      return {};
    });
    if (!done) return done;
  }
  return {};
}

Status and_settle(Status done, Context context, const std::string& cluster_id) {
  if (!done) return done;
  try {
    (void)settle_groups(context, cluster_id);
  } catch (const std::bad_alloc&) {
  }
  return done;
}

Status change_conditions(Context context, const std::string& cluster_id,
                         const std::function<Status(Transaction&, Hosting&)>& body) {
  const Status changed = run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    if (const auto cluster = complete_cluster(tx, cluster_id); !cluster) return cluster.error();
    Hosting hosting(tx, context, cluster_id);
    return body(tx, hosting);
  });
  return and_settle(changed, context, cluster_id);
}

}  // namespace clus::model
