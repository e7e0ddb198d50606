#include "stage.hpp"

namespace clus::failover::test {
namespace {

using Nodes = std::vector<NodeNumber>;

class Candidates : public Stage {};

TEST_F(Candidates, are_nodes_that_are_up_and_not_paused) {
  node(1).up = false;
  node(2).paused = true;
  EXPECT_EQ(candidates(group_, world_), Nodes{3});
}
TEST_F(Candidates, leave_out_where_a_resource_may_not_run) {
  add("a").possible = {1, 3};
  add("b").possible = {3, 2};
  EXPECT_EQ(candidates(group_, world_), Nodes{3});
}
TEST_F(Candidates, begin_with_those_it_prefers) {
  group_.preferred = {3, 2};
  EXPECT_EQ(candidates(group_, world_), (Nodes{3, 2, 1}));
}
TEST_F(Candidates, go_on_with_those_that_have_fewer_groups) {
  world_.load = [](NodeNumber node) { return std::size_t{node == 1 ? 5u : node == 2 ? 0u : 2u}; };
  EXPECT_EQ(candidates(group_, world_), (Nodes{2, 3, 1}));
  group_.preferred = {1};
  EXPECT_EQ(candidates(group_, world_), (Nodes{1, 2, 3}));
}
TEST_F(Candidates, are_not_weighed_where_the_list_decides) {
  world_.load = [](NodeNumber node) {
    ADD_FAILURE() << node;
    return std::size_t{0};
  };
  group_.preferred = {3, 2};
  EXPECT_EQ(candidates(group_, world_), (Nodes{3, 2, 1}));
}
TEST_F(Candidates, are_as_rules_about_other_groups_let_them) {
  world_.rank = [](const Group&, Nodes nodes) {
    std::erase(nodes, 1u);
    return nodes;
  };
  group_.preferred = {1, 3};
  EXPECT_EQ(candidates(group_, world_), (Nodes{3, 2}));
}
TEST_F(Candidates, leave_out_the_node_that_is_named) { EXPECT_EQ(candidates(group_, world_, 2), (Nodes{1, 3})); }

}  // namespace
}  // namespace clus::failover::test
