#include "model/cluster/machine_nodes.hpp"

#include "model/ground/keys.hpp"
#include "model/hosting/hosting.hpp"
#include "model/hosting/reconcile.hpp"
#include "model/hosting/runners/machine.hpp"
#include "model/hosting/settle.hpp"
#include "model/state/nodes/machines.hpp"
#include "model/state/nodes/node_rows.hpp"
#include "model/state/standing.hpp"

namespace clus::model {
namespace {

using Why = NodeChange::Why;

// Returns Why::Came if a down node should come up now that its machine is present. The node stays down if it has a
// pending timer, or if its row already records this boot, as after a requested stop.
std::optional<Why> judge_return(const Record& row, const Presence& presence) {
  const bool waits = state_of(row) == NodeState::Down && row.big(value::kDue) == 0;
  return waits && row.text(value::kBoot) != presence.boot_mark ? std::optional(Why::Came) : std::nullopt;
}

// Decides whether an up node must go down, given the lease (`shift`) of its machine. A new boot id under an unchanged
// lease is only recorded, because a lease can begin before the daemon reports the boot.
std::optional<Why> judge_by_shift(const Record& row, const Shift& shift, bool is_same_boot) {
  const std::string known = shift_id_in(row);
  if (!shift.takes_orders()) return Why::ShiftEnded;
  if (known == shift.id) return is_same_boot ? std::nullopt : std::optional(Why::Noted);
  if (!known.empty()) return Why::ShiftEnded;
  return is_same_boot ? Why::Noted : Why::Rebooted;
}

std::optional<Why> judge_node(const std::string& name, const Record& row, const Presence& presence,
                              const IsLost& is_lost) {
  if (state_of(row) != NodeState::Up) return presence.is_there() ? judge_return(row, presence) : std::nullopt;
  const bool is_same_boot = row.text(value::kBoot) == presence.boot_mark;
  if (presence.shift) return judge_by_shift(row, *presence.shift, is_same_boot);
  if (!presence.alive) return is_lost(name, presence.arrived) ? std::optional(Why::Lost) : std::nullopt;
  if (!is_same_boot) return Why::Rebooted;
  return shift_id_in(row).empty() ? std::nullopt : std::optional(Why::RunnerLeft);
}

bool stays_up(Why why) { return why == Why::Noted || why == Why::RunnerLeft; }

std::vector<NodeChange> next_changes(Transaction& tx, const ClusterView& view, const IsLost& is_lost) {
  if (!standing_cluster(tx, view.id)) return {};
  std::vector<NodeChange> come, gone, staying;
  for (const NodeView& node : view.nodes) {
    const auto row = tx.read(keys::run_node(view.id, node.number));
    // Skip a node that was evicted after the view was read.
    if (!row || serial_in(*row, node.number) != node.serial) continue;
    const auto why = judge_node(node.name, *row, presence_of_node(tx, node.name, view.is_real), is_lost);
    if (why) (*why == Why::Came ? come : stays_up(*why) ? staying : gone).push_back({&node, *why});
  }
  if (!come.empty()) return come;
  return gone.empty() ? staying : gone;
}

Foreseen compared_keys(const ClusterView& view) {
  Foreseen all{{keys::cluster(view.id)}, {}};
  for (const NodeView& node : view.nodes) {
    all.keys.insert(all.keys.end(),
                    {keys::run_node(view.id, node.number), keys::alive(node.name), keys::arrived(node.name)});
    if (view.is_real) all.keys.push_back(keys::shift(node.name));
  }
  return all;
}

void note_shifts(Transaction& tx, Context context, const ClusterView& view, const std::vector<NodeChange>& changes) {
  for (const NodeChange& change : changes) {
    const std::string key = keys::run_node(view.id, change.node->number);
    Record row = tx.read(key).value_or(Record{});
    put_presence(row, presence_of_node(tx, change.node->name, view.is_real));
    tx.write(key, row);
    if (change.why == Why::RunnerLeft) runner_has_left(tx, context, view.id, change.node->number);
  }
}

// Brings the nodes up or takes them down, and returns the changes that took effect. A node without a working network
// stays down.
std::vector<NodeChange> apply_changes(Transaction& tx, Context context, const std::string& cluster_id,
                                      const std::vector<NodeChange>& changes) {
  const bool come = changes.front().why == Why::Came;
  MembershipRows rows(tx, cluster_id);
  for (const NodeChange& change : changes) {
    membership::NodeFacts* const node = rows.find(change.node->number);
    if (node == nullptr) return {};  // a store read has failed, which fails the transaction
    if (!come || !rows.start(*node)) rows.lose_machine(*node);
  }
  reconcile(rows, context);
  std::vector<NodeChange> made = changes;
  std::erase_if(made, [&](const NodeChange& each) { return rows.find(each.node->number)->is_member != come; });
  return made;
}

}  // namespace

Result<std::vector<NodeChange>> compare_with_machines(Context context, const ClusterView& view, const IsLost& is_lost) {
  std::vector<NodeChange> changes;
  const auto body = [&](Transaction& tx) {
    changes = next_changes(tx, view, is_lost);
    return Status();
  };
  if (const Status done = inspect(context, {keys::seq(view.id)}, body, compared_keys(view)); !done) return done.error();
  return changes;
}

Result<std::vector<NodeChange>> follow_machines(Context context, const ClusterView& view, const IsLost& is_lost) {
  std::vector<NodeChange> changes;
  const auto body = [&](Transaction& tx) {
    changes = next_changes(tx, view, is_lost);
    if (changes.empty()) return Status();
    if (stays_up(changes.front().why))
      note_shifts(tx, context, view, changes);
    else
      changes = apply_changes(tx, context, view.id, changes);
    return Status();
  };
  const Status done = and_settle(run(context, {keys::seq(view.id)}, body, compared_keys(view)), context, view.id);
  if (!done) return done.error();
  return changes;
}

}  // namespace clus::model
