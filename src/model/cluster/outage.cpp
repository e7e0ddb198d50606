#include "model/cluster/outage.hpp"

#include <algorithm>

#include "base/cause.hpp"
#include "model/cluster/comebacks.hpp"
#include "model/hosting/hosting.hpp"
#include "model/hosting/settle.hpp"
#include "model/hosting/voters.hpp"
#include "model/keys.hpp"
#include "model/state/nodes/isolation.hpp"
#include "model/state/nodes/machines.hpp"
#include "model/state/nodes/node_rows.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/resources/resource_rows.hpp"
#include "model/state/standing.hpp"

namespace clus::model {
namespace {

// Gives rows of nodes another state, with and without quorum.
Status set_states(Transaction& tx, const std::string& cluster_id, const std::vector<std::uint32_t>& numbers, bool up) {
  if (const auto cluster = standing_cluster(tx, cluster_id); !cluster) return cluster.error();
  for (const std::uint32_t number : numbers) {
    const std::string key = keys::run_node(cluster_id, number);
    auto row = tx.read(key);
    if (!row) return Error::NodeNotFound;
    if ((state_of(*row) == NodeState::Up) == up && !awaits_network(*row)) return up ? Error::NodeAlreadyUp : Error::NodeAlreadyDown;
    set_awaits_network(*row, false);      // one that is taken down stays so when its network is back
    if (!up) set_state(*row, NodeState::Down, 0);
    else if (!try_to_rise(tx, cluster_id, number, *row)) return Error::NodeUnreachable;
    tx.write(key, *row);
  }
  return {};
}

}  // namespace

Status settle(Context context, const std::string& cluster_id, std::int64_t again_ms, const Rejoin& rejoin) {
  Comebacks comebacks(context, cluster_id, again_ms, rejoin);
  return settle_groups(context, cluster_id, [&](Transaction& tx, Millis until_ms) { return comebacks.apply_first(tx, until_ms); });
}

namespace {

// `choose` says of which nodes.
template <class Choose>
Status change(Context context, const std::string& cluster_id, bool up, Choose&& choose) {
  const Status changed = run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    const std::vector<std::uint32_t> numbers = choose(tx);
    if (const Status set = set_states(tx, cluster_id, numbers, up); !set) return set;
    const bool had_quorum = has_quorum(tx, cluster_id);
    (up ? nodes_are_up : nodes_are_down)(tx, context, cluster_id, numbers);
    if (!numbers.empty() || has_quorum(tx, cluster_id) != had_quorum) return {};     // a witness may be all that was missing
    return up ? Error::NodeAlreadyUp : Error::NodeAlreadyDown;
  });
  return and_settle(changed, context, cluster_id);
}

}  // namespace

Status take_nodes_down(Context context, const std::string& cluster_id, const std::vector<std::uint32_t>& numbers) {
  return change(context, cluster_id, false, [&](Transaction&) { return numbers; });
}

Status bring_nodes_up(Context context, const std::string& cluster_id, const std::vector<std::uint32_t>& numbers) {
  return change(context, cluster_id, true, [&](Transaction&) { return numbers; });
}

Status stop_nodes(Context context, const std::string& cluster_id, const std::vector<std::uint32_t>& numbers) {
  const Status stopped = run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    const auto anybody_votes = [&] {
      const auto voters = read_voters(tx, cluster_id);
      return witness_votes(tx, cluster_id) || std::any_of(voters.begin(), voters.end(), [](const Voter& each) { return each.vote != 0; });
    };
    const bool had_votes = anybody_votes();
    if (const Status set = set_states(tx, cluster_id, numbers, false); !set) return set;
    if (recount_votes(tx, cluster_id) == QuorumChange::Lost || (had_votes && !anybody_votes()))
      return cause::keep(Error::InvalidState, "Without this node the cluster would lose its quorum. Start another node first.");
    nodes_are_down(tx, context, cluster_id, numbers);
    return {};
  });
  return and_settle(stopped, context, cluster_id);
}

Status force_nodes_up(Context context, const std::string& cluster_id, const std::vector<std::uint32_t>& numbers) {
  const Status forced = run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    std::vector<std::uint32_t> come;
    for (const std::uint32_t number : numbers) {
      const Status set = set_states(tx, cluster_id, {number}, true);
      if (set) come.push_back(number);
      else if (set.error() != Error::NodeAlreadyUp) return set;
    }
    nodes_are_up(tx, context, cluster_id, come);
    if (has_quorum(tx, cluster_id)) return {};
    const QuorumChange quorum = force_votes(tx, cluster_id);
    if (quorum != QuorumChange::Regained)
      return cause::keep(Error::InvalidState, "The disk that alone decides the quorum has failed. Clear its fault.");
    Hosting(tx, context, cluster_id).follow(quorum);
    return {};
  });
  return and_settle(forced, context, cluster_id);
}

Status cut_quorum(Context context, const std::string& cluster_id) {
  return change(context, cluster_id, false, [&](Transaction& tx) { return nodes_to_lose(tx, cluster_id); });
}

Status restore_quorum(Context context, const std::string& cluster_id) {
  return change(context, cluster_id, true, [&](Transaction& tx) {
    std::vector<std::uint32_t> down;
    for (const auto& [key, row] : tx.list(keys::run_nodes(cluster_id)))
      if (state_of(row) != NodeState::Up) down.push_back(number_at(key));
    return down;
  });
}

}  // namespace clus::model
