#include "model/state/standing.hpp"

#include <utility>

#include "model/keys.hpp"
#include "model/state/nodes/quorum.hpp"
#include "model/state/objects/objects.hpp"

namespace clus::model {
namespace {

constexpr char kHasRunners[] = "HasRunners", kHidden[] = "Hidden";

// Sets the stored Stage of a complete cluster so that older library versions see it as hidden, read-only or normal,
// according to the flags in its row.
void put_released_stage(Record& cluster) {
  Stage stage = Stage::Complete;
  if (cluster.number(kHasRunners) != 0) stage = Stage::Formed;
  if (cluster.number(kHidden) != 0) stage = Stage::Reserved;
  cluster.set_number(value::kStage, static_cast<std::uint32_t>(stage));
}

// Sets or clears a flag that restricts older library versions' access to a complete cluster. Returns whether the
// cluster's row changed.
bool put_mark(Record& cluster, const char* mark, bool is_set) {
  if ((cluster.number(mark) != 0) == is_set || stage_of(cluster) != Stage::Complete) return false;
  if (is_set)
    cluster.set_number(mark, 1);
  else
    cluster.remove(mark);
  put_released_stage(cluster);
  return true;
}

}  // namespace

Stage stage_of(const Record& cluster) {
  const auto stage = static_cast<Stage>(cluster.number(value::kStage));
  const bool is_disguised = (stage == Stage::Formed && cluster.number(kHasRunners) != 0) ||
                            (stage == Stage::Reserved && cluster.number(kHidden) != 0);
  return is_disguised ? Stage::Complete : stage;
}

bool close_to_released_libraries(Record& cluster) { return put_mark(cluster, kHasRunners, true); }

void open_to_released_libraries(Record& cluster) { (void)put_mark(cluster, kHasRunners, false); }

bool hide_from_older_versions(Record& cluster, bool hides) { return put_mark(cluster, kHidden, hides); }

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
