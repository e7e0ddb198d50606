#include "model/cluster/outage.hpp"

#include <algorithm>

#include "base/cause.hpp"
#include "model/cluster/comebacks.hpp"
#include "model/cluster/sides.hpp"
#include "model/hosting/hosting.hpp"
#include "model/hosting/settle.hpp"
#include "model/hosting/voters.hpp"
#include "model/keys.hpp"
#include "model/state/groups/group_rows.hpp"
#include "model/state/nodes/isolation.hpp"
#include "model/state/nodes/machines.hpp"
#include "model/state/nodes/node_rows.hpp"
#include "model/state/nodes/resiliency.hpp"
#include "model/state/nodes/split.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/resources/resource_rows.hpp"
#include "model/state/standing.hpp"

namespace clus::model {
namespace {

using Numbers = std::vector<std::uint32_t>;

// Returns those that were up. One that waits to join does so no longer.
Result<Numbers> set_rows_down(Transaction& tx, const std::string& cluster_id, const Numbers& numbers, Departure how) {
  if (const auto cluster = standing_cluster(tx, cluster_id); !cluster) return cluster.error();
  Numbers gone;
  for (const std::uint32_t number : numbers) {
    const std::string key = keys::run_node(cluster_id, number);
    auto row = tx.read(key);
    if (!row) return Error::NodeNotFound;
    const bool waits = awaits_network(*row) || (was_quarantined(*row) && row->big(value::kDue) != 0);
    if (state_of(*row) == NodeState::Up) gone.push_back(number);
    else if (!waits) return Error::NodeAlreadyDown;
    set_down(*row, how);
    tx.write(key, *row);
  }
  return gone;
}

// What has come of starting nodes.
struct Started {
  Numbers come;
  Error refusal = Error::None;  // why one waits to join. Its row is written all the same
};

Error refuse_quarantined(Transaction& tx, const Record& row) {
  const Millis now_ms = tx.context().clock.now();
  const Millis seconds = (quarantined_until(row, now_ms) - now_ms + 999) / 1'000;
  return cause::keep(Error::NodeQuarantined, "The node was lost too often, and joins in " + std::to_string(seconds) +
                                                 " s. \"clusctl node up --clear-quarantine\" lets it join now.");
}

Result<Started> set_rows_up(Transaction& tx, const std::string& cluster_id, const Numbers& numbers) {
  if (const auto cluster = standing_cluster(tx, cluster_id); !cluster) return cluster.error();
  const Serials cut_off = read_cut_off(tx, cluster_id);
  Started started;
  for (const std::uint32_t number : numbers) {
    const std::string key = keys::run_node(cluster_id, number);
    auto row = tx.read(key);
    if (!row) return Error::NodeNotFound;
    if (state_of(*row) == NodeState::Up) return Error::NodeAlreadyUp;
    const Millis due_before_ms = time_in(*row, value::kDue);
    put_time(*row, value::kDue, 0);
    if (try_to_rise(tx, cluster_id, number, *row)) {
      started.come.push_back(number);
    } else if (time_in(*row, value::kDue) != 0) {
      started.refusal = refuse_quarantined(tx, *row);
    } else if (awaits_network(*row) && cut_off.contains(serial_in(*row, number))) {
      put_time(*row, value::kDue, due_before_ms);
      started.refusal = Error::NodeUnreachable;
    } else {
      return Error::NodeUnreachable;
    }
    tx.write(key, *row);
  }
  return started;
}

}  // namespace

Status settle(Context context, const std::string& cluster_id, std::int64_t again_ms, const Rejoin& rejoin) {
  Comebacks comebacks(context, cluster_id, again_ms, rejoin);
  return settle_groups(context, cluster_id, [&](Transaction& tx, Millis until_ms) { return comebacks.apply_first(tx, until_ms); });
}

namespace {

// `choose` says which nodes.
template <class Choose>
Status take_down(Context context, const std::string& cluster_id, Departure how, Choose&& choose) {
  const Status changed = run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    const Numbers numbers = choose(tx);
    const auto gone = set_rows_down(tx, cluster_id, numbers, how);
    if (!gone) return gone.error();
    const bool had_quorum = has_quorum(tx, cluster_id);
    nodes_are_down(tx, context, cluster_id, *gone, how == Departure::Lost ? *gone : Numbers());
    return !numbers.empty() || has_quorum(tx, cluster_id) != had_quorum ? Error::None : Error::NodeAlreadyDown;
  });
  return and_settle(changed, context, cluster_id);
}

// Fails if nothing has come of it, but commits that nodes wait to join.
template <class Choose>
Status bring_up(Context context, const std::string& cluster_id, Choose&& choose) {
  Error refusal = Error::None;
  const Status changed = run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    const auto started = set_rows_up(tx, cluster_id, choose(tx));
    if (!started) return started.error();
    const bool had_quorum = has_quorum(tx, cluster_id);
    nodes_are_up(tx, context, cluster_id, started->come);     // a witness may be all that was missing
    let_other_side_form(tx, context, cluster_id);
    const bool has_helped = !started->come.empty() || has_quorum(tx, cluster_id) != had_quorum;
    refusal = has_helped ? Error::None : started->refusal;
    return has_helped || refusal != Error::None ? Error::None : Error::NodeAlreadyUp;
  });
  return changed && refusal != Error::None ? refusal : and_settle(changed, context, cluster_id);
}

}  // namespace

Status take_nodes_down(Context context, const std::string& cluster_id, const std::vector<std::uint32_t>& numbers) {
  return take_down(context, cluster_id, Departure::Lost, [&](Transaction&) { return numbers; });
}

Status shut_nodes_down(Context context, const std::string& cluster_id, const std::vector<std::uint32_t>& numbers) {
  return take_down(context, cluster_id, Departure::Stopped, [&](Transaction&) { return numbers; });
}

Status bring_nodes_up(Context context, const std::string& cluster_id, const std::vector<std::uint32_t>& numbers) {
  return bring_up(context, cluster_id, [&](Transaction&) { return numbers; });
}

Status release_nodes(Context context, const std::string& cluster_id, const std::vector<std::uint32_t>& numbers) {
  return bring_up(context, cluster_id, [&](Transaction& tx) {
    for (const std::uint32_t number : numbers) {
      auto row = tx.read(keys::run_node(cluster_id, number));
      if (!row) continue;
      end_quarantine(*row);
      tx.write(keys::run_node(cluster_id, number), *row);
    }
    return numbers;
  });
}

Status stop_nodes(Context context, const std::string& cluster_id, const std::vector<std::uint32_t>& numbers) {
  const Status stopped = run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    const auto anybody_votes = [&] {
      const auto voters = read_voters(tx, cluster_id);
      return witness_votes(tx, cluster_id) || std::any_of(voters.begin(), voters.end(), [](const Voter& each) { return each.vote != 0; });
    };
    const bool had_votes = anybody_votes();
    const auto gone = set_rows_down(tx, cluster_id, numbers, Departure::Stopped);
    if (!gone) return gone.error();
    if (recount_votes(tx, cluster_id) == QuorumChange::Lost || (had_votes && !anybody_votes()))
      return cause::keep(Error::InvalidState, "Without this node the cluster would lose its quorum. Start another node first.");
    nodes_are_down(tx, context, cluster_id, *gone, {});
    return {};
  });
  return and_settle(stopped, context, cluster_id);
}

Status force_nodes_up(Context context, const std::string& cluster_id, const std::vector<std::uint32_t>& numbers) {
  const Status forced = run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    std::vector<std::uint32_t> come;
    for (const std::uint32_t number : numbers) {
      take_side_of(tx, context, cluster_id, number);
      const auto started = set_rows_up(tx, cluster_id, {number});
      if (started.error() == Error::NodeAlreadyUp) continue;
      if (!started) return started.error();
      if (started->come.empty()) return started->refusal;
      come.push_back(number);
    }
    nodes_are_up(tx, context, cluster_id, come);
    if (has_quorum(tx, cluster_id)) return {};
    const QuorumChange quorum = force_votes(tx, cluster_id);
    if (quorum != QuorumChange::Regained)
      return cause::keep(Error::InvalidState, "The quorum disk failed, and the cluster uses disk-only quorum. Clear its fault.");
    Hosting(tx, context, cluster_id).follow(quorum);
    return {};
  });
  return and_settle(forced, context, cluster_id);
}

Status cut_quorum(Context context, const std::string& cluster_id) {
  return take_down(context, cluster_id, Departure::Lost, [&](Transaction& tx) { return nodes_to_lose(tx, cluster_id); });
}

Status restore_quorum(Context context, const std::string& cluster_id) {
  return bring_up(context, cluster_id, [&](Transaction& tx) {
    std::vector<std::uint32_t> down;
    for (const auto& [key, row] : tx.list(keys::run_nodes(cluster_id)))
      if (state_of(row) != NodeState::Up) down.push_back(number_at(key));
    return down;
  });
}

}  // namespace clus::model
