#include "host/contract/rules.hpp"

#include <gtest/gtest.h>

#include <fstream>
#include <sstream>

namespace clus::host {
namespace {

TEST(Rules, JudgeACallByWhereItIsMade) {
  const struct {
    const char* function = nullptr;
    std::optional<Entry> within;
    std::optional<Rule> broken;
  } rows[] = {
      {"OpenCluster", Entry::Open, {}},
      {"ClusterRegQueryValue", Entry::Online, {}},
      {"CreateClusterNotifyPortV2", Entry::Startup, {}},
      {"OnlineClusterResourceEx2", Entry::IsAlive, Rule::ChangesCluster},
      {"DeleteClusterGroup", {}, Rule::ChangesCluster},
      {"SetGroupDependencyExpression", {}, Rule::ChangesCluster},
      {"SetClusterGroupSetDependencyExpression", Entry::Online, Rule::ChangesCluster},
      {"RemoveCrossClusterGroupSetDependency", {}, Rule::ChangesCluster},
      {"ClusterCreateAffinityRule", {}, Rule::ChangesCluster},
      {"ClusterRegSetValue", Entry::Terminate, Rule::WritesRegistry},
      {"ClusterRegCloseBatch", Entry::Open, Rule::WritesRegistry},
      {"ClusterRegCloseBatchNotifyPort", Entry::Close, {}},
      {"ClusterRegSetValue", Entry::ResourceControl, {}},
      {"ClusterRegSetValue", {}, {}},
      {"ClusterResourceControl", Entry::Online, Rule::NeedsWorker},
      {"AddClusterResourceNode", Entry::ResourceControl, Rule::NeedsWorker},
      {"AddClusterResourceNode", {}, {}},
      {"ClusterResourceControl", {}, {}},
  };
  for (const auto& row : rows) EXPECT_TRUE(rule_against(row.function, row.within) == row.broken) << row.function;
}

TEST(Rules, AreAllInTheManual) {
  std::ostringstream page;
  page << std::ifstream(RESOURCE_DLLS_PAGE).rdbuf();
  for (int rule = 0; rule <= static_cast<int>(Rule::Unsupported); ++rule) {
    const std::string name(text_of(static_cast<Rule>(rule)).name);
    EXPECT_NE(page.str().find("| `" + name + "` |"), std::string::npos) << name;
  }
}

}  // namespace
}  // namespace clus::host
