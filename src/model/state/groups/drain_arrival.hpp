// Records that a drained group has reached its desired state on another node, so that a later restart or failure does
// not change the result of the drain.
#pragma once

namespace clus::model::value {

// Value in a group's run-time row: the number of the drained node that the group has successfully left. Valid only
// while equal to the value DrainedFrom, because a stored row may have a stale one.
inline constexpr char kArrivedFrom[] = "ArrivedFrom";

}  // namespace clus::model::value
