// A drain is over for a group when the group is in its wanted state on another node. The group's row records that, so
// that a later restart or failure does not change the result of the drain.
#pragma once

namespace clus::model::value {

// The number of the drained node. It counts only while it equals DrainedFrom, since released libraries leave it behind.
inline constexpr char kArrivedFrom[] = "ArrivedFrom";

}  // namespace clus::model::value
