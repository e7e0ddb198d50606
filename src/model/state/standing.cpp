#include "model/state/standing.hpp"

#include <utility>

#include "model/keys.hpp"
#include "model/state/nodes/quorum.hpp"
#include "model/state/objects/objects.hpp"

namespace clus::model {
namespace {

constexpr char kHasRunners[] = "HasRunners";

}  // namespace

Stage stage_of(const Record& cluster) {
  const auto stage = static_cast<Stage>(cluster.number(value::kStage));
  return stage == Stage::Formed && cluster.number(kHasRunners) != 0 ? Stage::Complete : stage;
}

bool close_to_released_libraries(Record& cluster) {
  if (cluster.number(kHasRunners) != 0) return false;
  cluster.set_number(value::kStage, static_cast<std::uint32_t>(Stage::Formed));
  cluster.set_number(kHasRunners, 1);
  return true;
}

void open_to_released_libraries(Record& cluster) {
  cluster.set_number(value::kStage, static_cast<std::uint32_t>(stage_of(cluster)));
  cluster.remove(kHasRunners);
}

Result<Record> standing_cluster(Transaction& tx, const std::string& cluster_id) {
  auto cluster = tx.read(keys::cluster(cluster_id));
  const auto stage = cluster ? stage_of(*cluster) : Stage::Condemned;
  if (stage == Stage::Complete) return std::move(*cluster);
  return stage == Stage::Formed ? Error::InvalidState : Error::RpcServerUnavailable;
}

Result<Record> complete_cluster(Transaction& tx, const std::string& cluster_id) {
  auto cluster = standing_cluster(tx, cluster_id);
  if (cluster && !has_quorum(tx, cluster_id)) return Error::RpcServerUnavailable;
  return cluster;
}

bool is_seen(const Record& cluster) {
  const Stage stage = stage_of(cluster);
  return stage == Stage::Formed || stage == Stage::Complete;
}

}  // namespace clus::model
