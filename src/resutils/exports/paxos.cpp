// Compares Paxos tags, which determine which copy of the cluster database is newer.
#include <tuple>

#include "resapi.h"

namespace {

// Returns the sort key of a Paxos tag: next epoch, epoch and sequence, with the timestamps to break ties.
auto order_of(const PaxosTagCStruct& tag) {
  return std::tuple(tag.NextEpoch_Value, tag.Epoch_Value, tag.Sequence, tag.NextEpoch_DateTime_ticks,
                    tag.Epoch_DateTime_ticks);
}

}  // namespace

BOOL ResUtilPaxosComparer(const PaxosTagCStruct* left, const PaxosTagCStruct* right) {
  return left && right && order_of(*left) == order_of(*right);
}

BOOL ResUtilLeftPaxosIsLessThanRight(const PaxosTagCStruct* left, const PaxosTagCStruct* right) {
  return left && right && order_of(*left) < order_of(*right);
}
