#include "model/state/groups/peers.hpp"

#include <optional>
#include <utility>

#include "model/ground/keys.hpp"
#include "model/state/groups/group_rows.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/objects/status.hpp"

namespace clus::model {
namespace {

std::optional<failover::NodeNumber> host_of_group(Transaction& tx, const std::string& cluster_id,
                                                  const std::string& group_id) {
  const auto key = tx.read(keys::reg_group(cluster_id, group_id));
  const auto row = tx.read(keys::run_group(cluster_id, group_id));
  if (!key || !row || has_only_offline(tx, cluster_id, *key)) return std::nullopt;
  const failover::Place place = read_place(*row);
  if (place.is_moving()) return place.target();
  // Count a drained group that is about to fail back as already on its old node, so that related groups follow it.
  return place.due_back_on() != 0 ? place.due_back_on() : place.owner();
}

}  // namespace

Peers::Peers(Transaction& tx, const std::string& cluster_id, std::vector<std::string> groups)
    : tx_(tx),
      cluster_id_(cluster_id),
      groups_(std::move(groups)),
      uncounted_(groups_.begin(), groups_.end()),
      unwoken_(uncounted_) {}

void Peers::note_change(const std::string& group_id) {
  uncount(group_id);
  unwoken_.insert(group_id);
}

void Peers::uncount(const std::string& group_id) {
  uncounted_.insert(group_id);
  const auto host = host_of_.extract(group_id);
  if (host && --groups_on_[host.mapped()] == 0) groups_on_.erase(host.mapped());
}

void Peers::count_all_but(const std::string& but) {
  uncount(but);
  uncounted_.erase(but);
  std::vector<std::string> rows;
  for (const std::string& id : uncounted_) {
    rows.push_back(keys::reg_group(cluster_id_, id));
    rows.push_back(keys::run_group(cluster_id_, id));
  }
  tx_.foresee(rows);
  for (const std::string& id : std::exchange(uncounted_, {but}))
    if (const auto host = host_of_group(tx_, cluster_id_, id)) ++groups_on_[host_of_[id] = *host];
}

std::vector<failover::NodeNumber> Peers::hosts(const std::string& but) {
  count_all_but(but);
  std::vector<failover::NodeNumber> up;
  for (const auto& [number, count] : groups_on_) {
    const auto node = tx_.read(keys::run_node(cluster_id_, number));
    if (node && node->number(value::kState) == static_cast<std::uint32_t>(NodeState::Up)) up.push_back(number);
  }
  return up;
}

}  // namespace clus::model
