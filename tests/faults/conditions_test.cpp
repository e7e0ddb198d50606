#include "faults/conditions.hpp"

#include <gtest/gtest.h>

namespace clus::faults {
namespace {

TEST(Exports, say_which_functions_change_a_cluster) {
  for (const char* function : {"AddClusterGroupDependency", "FailClusterResource", "ClusterRegCloseBatch",
                               "ClusterRegSetValueForceSync", "SetGroupDependencyExpressionEx"})
    EXPECT_TRUE(changes_cluster(function)) << function;
  for (const char* function :
       {"CreateClusterNotifyPort", "IsFileOnClusterSharedVolume", "ClusterRegCloseBatchNotifyPort", "MoveCluster", ""})
    EXPECT_FALSE(changes_cluster(function)) << function;
}

}  // namespace
}  // namespace clus::faults
