#include "model/state/standing.hpp"

#include <utility>

#include "model/ground/keys.hpp"
#include "model/state/nodes/quorum.hpp"
#include "model/state/objects/objects.hpp"

namespace clus::model {
namespace {

// Flags in the row of a complete cluster whose stored Stage is Formed or Reserved. They are read, but never written.
constexpr char kHasRunners[] = "HasRunners", kHidden[] = "Hidden";

}  // namespace

Stage stage_of(const Record& cluster) {
  const auto stage = static_cast<Stage>(cluster.number(value::kStage));
  const bool is_disguised = (stage == Stage::Formed && cluster.number(kHasRunners) != 0) ||
                            (stage == Stage::Reserved && cluster.number(kHidden) != 0);
  return is_disguised ? Stage::Complete : stage;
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
