#include "node/site/status.hpp"

#include <gtest/gtest.h>

namespace clus::node {
namespace {

TEST(StatusText, tells_how_many_voters_may_fail) {
  SiteStatus status{"S",
                    "n1",
                    true,
                    "n1",
                    60'000,
                    {{"n1", "n1:3343", true, "leader", "up", 0, 0, 7, "C1", "1.0.0"},
                     {"n2", "n2:3343", true, "follower", "up", 0, 0, 7},
                     {"n3", "n3:3343", true, "down", "down", 1'000},
                     {"n4", "n4:3343", false, "none", "up", 0, 0, 6}},
                    "n2"};
  EXPECT_EQ(status_text(status), R"(Site    S, as n1 sees it
Voters  2 of 3 up, 2 needed: none may fail
Leader  n1 since 1970-01-01 00:01:00 UTC
Keeper  n2

Machine  Address  Vote  etcd      Daemon  Since                    Revision  Version  Cluster
n1       n1:3343  yes   leader    up      1970-01-01 00:00:00 UTC  7         1.0.0    C1
n2       n2:3343  yes   follower  up      1970-01-01 00:00:00 UTC  7         -        -
n3       n3:3343  yes   down      down    1970-01-01 00:00:01 UTC  -         -        -
n4       n4:3343  no    none      up      1970-01-01 00:00:00 UTC  6         -        -
)");
  status.machines[2].member = "follower";
  EXPECT_NE(status_text(status).find("3 of 3 up, 2 needed: 1 may fail"), std::string::npos);
}

TEST(StatusText, has_a_column_for_runners_only_where_the_site_has_one) {
  SiteStatus status{.majority = true, .machines = {{.name = "n1", .runner = "none"}, {.name = "n2", .runner = "none"}}};
  EXPECT_EQ(status_text(status).find("Runner"), std::string::npos);
  status.machines[1].runner = "open";
  const std::string text = status_text(status);
  for (const char* end : {"Cluster  Runner\n", "-        none\n", "-        open\n"})
    EXPECT_NE(text.find(end), std::string::npos) << text;
}

}  // namespace
}  // namespace clus::node
