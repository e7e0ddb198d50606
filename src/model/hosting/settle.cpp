#include "model/hosting/settle.hpp"

#include <algorithm>
#include <new>

#include "model/keys.hpp"
#include "model/state/standing.hpp"

namespace clus::model {
namespace {

constexpr std::size_t kGroupsAtOnce = 128;  // in one transaction
constexpr int kMomentsRelived = 1'000;      // of a past that nobody has seen; all that is left then happens now

// Tells when deadlines recur faster than this caller applies them, so that it would never catch up with the clock. A jump
// of the clock does not count as that, because the lag then grows only once.
class LagWatch {
 public:
  void note(Millis lag_ms) {
    if (lag_ms < worst_ms_ + kStep_ms) return;
    worst_ms_ = lag_ms;
    ++steps_;
  }
  bool keeps_growing() const { return steps_ >= kSteps; }

 private:
  static constexpr Millis kStep_ms = 250;
  static constexpr int kSteps = 8;

  Millis worst_ms_ = 0;
  int steps_ = 0;
};

}  // namespace

// Whatever a power failure undoes of it is due again.
Status settle_groups(Context context, const std::string& cluster_id, const OtherChanges& others) {
  context.only_looks = true;
  const Millis began_ms =
      context.clock.now();  // others that recur faster than they are applied must not hold the caller
  int moments = 0;
  LagWatch lag;
  for (bool more = true; more; ++moments) {
    const Status done = run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
      const Millis now_ms = context.clock.now();
      const Agenda::Next next = Agenda(tx, cluster_id).next(now_ms);
      const bool is_due = next.work == Agenda::Work::Due;
      if (is_due && next.at_ms > began_ms) lag.note(now_ms - next.at_ms);
      const bool relives = is_due && moments < kMomentsRelived && !lag.keeps_growing();
      const bool has_backlog = next.work == Agenda::Work::Backlog;
      more = !has_backlog && others && others(tx, relives ? next.at_ms : std::min(began_ms, now_ms));
      if (more || next.work == Agenda::Work::None || !standing_cluster(tx, cluster_id)) return {};
      tx.leave_durability_to_later();
      Hosting hosting(tx, context, cluster_id);
      if (has_backlog) {
        hosting.work_off_backlog();
        more = true;
        return {};
      }
      if (next.work == Agenda::Work::ClockSetBack)
        more = hosting.follow_clock(kGroupsAtOnce);
      else
        more = relives ? hosting.advance_first(kGroupsAtOnce) : hosting.advance_all(kGroupsAtOnce);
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
