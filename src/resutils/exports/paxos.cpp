// Comparing the tags that tell which copy of a cluster's database is newer.
#include <tuple>

#include "resapi.h"

namespace {

// A tag is written next epoch:epoch:sequence. The times tell apart what is equal in these.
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
