#include "node/access/rights.hpp"

#include <gtest/gtest.h>

#include "keeper/keeper.hpp"
#include "model/ground/keys.hpp"
#include "node/site/roster.hpp"
#include "store/etcd/etcd_owners.hpp"

namespace clus::node {
namespace {

bool anybody_may(const store::Op& op) {
  const bool then = static_cast<bool>(check_may_change(Role::Administrator, {.then = {store::Put{"a", ""}, op}}));
  EXPECT_EQ(then, static_cast<bool>(check_may_change(Role::Administrator, {.otherwise = {op}})));
  return then;
}

TEST(Rights, give_nobody_the_keys_of_the_daemons) {
  for (const std::string& key :
       std::vector<std::string>{kRosterKey, keeper::kKeeperKey, model::keys::alive("n1"), model::keys::arrived("n1"),
                                "site/", "site/\xFF", std::string(store::etcd::kOwners) + "id"}) {
    EXPECT_FALSE(anybody_may(store::Put{key, ""})) << key;
    EXPECT_FALSE(anybody_may(store::Delete{key})) << key;
    EXPECT_TRUE(anybody_may(store::Range{key})) << key;
  }
}

TEST(Rights, refuse_a_range_that_has_such_a_key_in_it) {
  const std::string zero(1, '\0');
  for (const store::Delete& range : {store::Delete{zero, zero},
                                     {"s", zero},
                                     {"s", "t"},
                                     {"seq", "site" + zero},
                                     {"site" + zero, "site/" + zero},
                                     {"site/a", "site/b"},
                                     {"site/\xFF", "z"},
                                     {"n", "p"}})
    EXPECT_FALSE(anybody_may(range)) << range.key;
}

TEST(Rights, leave_the_neighbours_of_those_keys_to_programs) {
  const std::string zero(1, '\0');
  for (const char* key : {"seq", "sit", "site.", "site0", "sites", "owners", "owners0", "c/site/"})
    EXPECT_TRUE(anybody_may(store::Put{key, ""})) << key;
  for (const store::Delete& range :
       {store::Delete{zero, "owners/"}, {"owners0", "site"}, {"site" + zero, "site/"}, {"site0", zero}, {"z", "a"}})
    EXPECT_TRUE(anybody_may(range)) << range.key;
}

TEST(Rights, let_all_but_readers_change_the_rest) {
  const store::Txn change{.then = {store::Put{"seq", ""}}};
  EXPECT_EQ(check_may_change(Role::Reader, change).error(), Error::AccessDenied);
  EXPECT_TRUE(check_may_change(Role::LocalUser, change));
}

}  // namespace
}  // namespace clus::node
