#include "config/nearest.hpp"

#include <gtest/gtest.h>

namespace clus::config {
namespace {

TEST(EditDistance, counts_letters_that_are_added_dropped_or_replaced) {
  for (const Swap swap : {Swap::OneEdit, Swap::TwoEdits}) {
    EXPECT_EQ(edit_distance("node", "node", swap), 0U);
    EXPECT_EQ(edit_distance("", "node", swap), 4U);
    EXPECT_EQ(edit_distance("node", "", swap), 4U);
    EXPECT_EQ(edit_distance("stict", "strict", swap), 1U);
    EXPECT_EQ(edit_distance("groups", "group", swap), 1U);
    EXPECT_EQ(edit_distance("kitten", "sitting", swap), 3U);
  }
}

TEST(EditDistance, counts_swapped_neighbours_as_the_caller_asks) {
  EXPECT_EQ(edit_distance("shwo", "show", Swap::OneEdit), 1U);
  EXPECT_EQ(edit_distance("shwo", "show", Swap::TwoEdits), 2U);
}

}  // namespace
}  // namespace clus::config
