#include "config/nearest.hpp"

#include <gtest/gtest.h>

namespace clus::config {
namespace {

TEST(EditDistance, counts_letters_that_are_added_dropped_replaced_or_swapped) {
  EXPECT_EQ(edit_distance("node", "node"), 0U);
  EXPECT_EQ(edit_distance("", "node"), 4U);
  EXPECT_EQ(edit_distance("node", ""), 4U);
  EXPECT_EQ(edit_distance("stict", "strict"), 1U);
  EXPECT_EQ(edit_distance("groups", "group"), 1U);
  EXPECT_EQ(edit_distance("kitten", "sitting"), 3U);
  EXPECT_EQ(edit_distance("shwo", "show"), 1U);
}

TEST(Nearest, ignores_case_and_separators_and_does_not_choose_between_equals) {
  EXPECT_EQ(nearest("createMs", {"create_ms", "grace_ms"}), "create_ms");
  EXPECT_EQ(nearest("N3", {"N1", "N2"}), "");
}

}  // namespace
}  // namespace clus::config
