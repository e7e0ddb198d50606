#pragma once
// How far a cluster has come, and who may see or change it. Its row in clusters/ and its quorum decide.
#include <cstdint>
#include <string>

#include "model/transaction.hpp"

namespace clus::model {

// How far a cluster has come; the value of `Stage`.
enum class Stage : std::uint32_t { Reserved = 1, Formed = 2, Complete = 3, Condemned = 4 };

Stage stage_of(const Record& cluster);

// Released libraries declare a pending resource online when its time has come, and start what is wanted. They must not do
// that to a resource that really runs. They read a cluster whose `Stage` is Formed, but neither change nor advance it. So
// this changes the row of a complete cluster to that stage, with a mark that only later libraries know. Returns whether
// the row has changed.
bool close_to_released_libraries(Record& cluster);
void open_to_released_libraries(Record& cluster);  // once all of it is simulated again

// Released libraries neither find nor read a cluster whose `Stage` is Reserved. This gives a complete cluster that stage
// with another mark, or ends that. Returns whether the row has changed.
bool hide_from_released_libraries(Record& cluster, bool hides);

// What a row of attempts/ is about; the value of `Kind`.
enum class AttemptKind : std::uint32_t { Create = 1, Add = 2, Destroy = 3 };

// Returns whether programs see the cluster of this row: it has formed, and is not condemned.
bool is_seen(const Record& cluster);

// Returns the row of a cluster that programs may change. InvalidState: its create is still under way. RpcServerUnavailable: the
// cluster does not exist, or has no quorum.
Result<Record> complete_cluster(Transaction& tx, const std::string& cluster_id);

// Does the same for changes that happen by themselves: they need no quorum.
Result<Record> standing_cluster(Transaction& tx, const std::string& cluster_id);

}  // namespace clus::model
