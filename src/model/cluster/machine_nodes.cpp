#include "model/cluster/machine_nodes.hpp"

#include "model/hosting/hosting.hpp"
#include "model/hosting/settle.hpp"
#include "model/hosting/voters.hpp"
#include "model/keys.hpp"
#include "model/state/nodes/isolation.hpp"
#include "model/state/nodes/machines.hpp"
#include "model/state/nodes/node_rows.hpp"
#include "model/state/standing.hpp"

namespace clus::model {
namespace {

using Why = NodeChange::Why;

std::optional<Why> judge_node(const std::string& name, const Record& row, const Presence& presence,
                              const IsLost& is_lost) {
  const bool is_up = state_of(row) == NodeState::Up;
  if (!presence.alive) return is_up && is_lost(name, presence.arrived) ? std::optional(Why::Lost) : std::nullopt;
  if (row.text(value::kBoot) == presence.alive->boot_mark()) return std::nullopt;
  if (is_up) return Why::Rebooted;
  return state_of(row) == NodeState::Down && row.big(value::kDue) == 0 ? std::optional(Why::Came) : std::nullopt;
}

std::vector<NodeChange> next_changes(Transaction& tx, const ClusterView& view, const IsLost& is_lost) {
  if (!standing_cluster(tx, view.id)) return {};
  std::vector<NodeChange> come, gone;
  for (const NodeView& node : view.nodes) {
    const auto row = tx.read(keys::run_node(view.id, node.number));
    if (!row || serial_in(*row, node.number) != node.serial) continue;  // evicted since the view was read
    const auto why = judge_node(node.name, *row, presence_of(tx, node.name), is_lost);
    if (why) (*why == Why::Came ? come : gone).push_back({&node, *why});
  }
  return come.empty() ? gone : come;
}

Foreseen compared_keys(const ClusterView& view) {
  Foreseen all{{keys::cluster(view.id)}, {}};
  for (const NodeView& node : view.nodes)
    all.keys.insert(all.keys.end(),
                    {keys::run_node(view.id, node.number), keys::alive(node.name), keys::arrived(node.name)});
  return all;
}

// Returns the changes that have taken place. A node without a network does not come; its row notes the boot, so that it is not
// tried again.
std::vector<NodeChange> apply_changes(Transaction& tx, Context context, const std::string& cluster_id,
                                      const std::vector<NodeChange>& changes) {
  const bool come = changes.front().why == Why::Came;
  Isolation isolation(tx, cluster_id);
  std::vector<NodeChange> made;
  std::vector<std::uint32_t> numbers;
  for (const NodeChange& change : changes) {
    const std::string key = keys::run_node(cluster_id, change.node->number);
    Record row = tx.read(key).value_or(Record{});
    if (!come) {
      set_state(row, NodeState::Down, 0);
      row.remove(value::kBoot);
    }
    if (!come || try_to_rise(tx, cluster_id, change.node->number, row, isolation)) {
      made.push_back(change);
      numbers.push_back(change.node->number);
    }
    tx.write(key, row);
  }
  if (!made.empty()) (come ? nodes_are_up : nodes_are_down)(tx, context, cluster_id, numbers);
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
    if (!changes.empty()) changes = apply_changes(tx, context, view.id, changes);
    return Status();
  };
  const Status done = and_settle(run(context, {keys::seq(view.id)}, body, compared_keys(view)), context, view.id);
  if (!done) return done.error();
  return changes;
}

Status bring_machines_up(Context context, const std::string& cluster_id, bool forces) {
  const Status done = run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    if (const auto cluster = standing_cluster(tx, cluster_id); !cluster) return cluster.error();
    const bool had_quorum = has_quorum(tx, cluster_id);
    Isolation isolation(tx, cluster_id);
    bool any_down = false;
    std::vector<std::uint32_t> come;
    for (auto& [key, row] : tx.list(keys::run_nodes(cluster_id))) {
      if (state_of(row) != NodeState::Down) continue;
      any_down = true;
      if (!try_to_rise(tx, cluster_id, number_at(key), row, isolation)) continue;
      tx.write(key, row);
      come.push_back(number_at(key));
    }
    nodes_are_up(tx, context, cluster_id, come);
    if (forces && !has_quorum(tx, cluster_id)) {
      const QuorumChange quorum = force_votes(tx, cluster_id);
      Hosting(tx, context, cluster_id).follow(quorum);
    }
    if (!come.empty() || has_quorum(tx, cluster_id) != had_quorum) return {};
    return any_down ? Error::NodeUnreachable : Error::NodeAlreadyUp;
  });
  return and_settle(done, context, cluster_id);
}

}  // namespace clus::model
