#include "setup/scenario_names.hpp"

#include "fixture.hpp"

namespace clus::setup {
namespace {

class NamesOfScenario : public test::SetupTest {
 protected:
  using Lines = std::vector<std::string>;

  void name_node(const std::string& name) { config_.scenario.mentions.push_back({true, name, "f:1: key"}); }
  void name_resource(const std::string& name) { config_.scenario.mentions.push_back({false, name, "f:2: key"}); }
  Lines unmatched(store::Revision since = kEmptyStore) { return unmatched_names(config_.scenario, store_, since); }

  std::string create_with(std::vector<IpEntry> addresses = {{"10.0.0.9", 24}}) {
    const auto id = create({.name = "CL", .nodes = {"Alpha", "Beta"}, .addresses = std::move(addresses)});
    EXPECT_EQ(id.error(), Error::None);
    return id ? *id : std::string();
  }
};

TEST_F(NamesOfScenario, that_match_nothing_are_told_with_their_place_and_the_nearest_name) {
  create_with();
  for (const char* node : {"alpha.example.org", "Betta"}) name_node(node);
  for (const char* resource : {"CLUSTER NAME", "Cluster IP Adress", "App"}) name_resource(resource);
  EXPECT_EQ(
      unmatched(),
      (Lines{"f:1: key: \"Betta\" has matched no node so far; did you mean \"Beta\"?",
             "f:2: key: \"Cluster IP Adress\" has matched no resource so far; did you mean \"Cluster IP Address\"?",
             "f:2: key: \"App\" has matched no resource so far."}));
}

TEST_F(NamesOfScenario, are_not_judged_without_anything_to_compare) {
  name_node("Alpha");
  name_resource("Cluster Name");
  EXPECT_EQ(unmatched(), Lines{});
  link_.script[{"Alpha", Phase::ValidateNodeState}] = {{Error::AccessDenied}};
  EXPECT_FALSE(create("CL", {"Alpha"}));
  name_node("Gamma");
  EXPECT_EQ(unmatched(), Lines{"f:1: key: \"Gamma\" has matched no node so far."});
}

TEST_F(NamesOfScenario, match_a_core_address_only_by_the_name_of_its_resource) {
  create_with({{"10.0.0.9", 24}, {"10.0.1.9", 24}, {"fd00::9", 64}});
  for (const char* name : {"Cluster IP Address 10.0.1.9", "Cluster IP Address fd00::9"}) name_resource(name);
  EXPECT_EQ(unmatched(), Lines{});
  for (const char* name : {"Cluster IP Address 2", "Cluster IPv6 Address"}) name_resource(name);
  EXPECT_EQ(unmatched().size(), 2u);
}

TEST_F(NamesOfScenario, match_what_has_gone_meanwhile_but_not_what_had_gone_before) {
  name_node("Beta");
  name_resource("Cluster Name");
  const std::string id = create_with();
  const store::Revision before_destroy = ScenarioNames(config_.scenario, store_).hand_over();
  ASSERT_TRUE(destroy_cluster(environment(), link_, id, {}));
  const store::Revision after_destroy = ScenarioNames(config_.scenario, store_).hand_over();
  ASSERT_TRUE(create("OTHER", {"Gamma"}));
  EXPECT_EQ(unmatched(), Lines{});
  EXPECT_EQ(unmatched(before_destroy), Lines{});
  EXPECT_EQ(unmatched(after_destroy).size(), 2u);
}

TEST_F(NamesOfScenario, match_a_node_whose_add_has_failed) {
  const std::string id = create_with();
  name_node("Gamma");
  EXPECT_EQ(unmatched().size(), 1u);
  const auto before = everything();
  link_.script[{"Gamma", Phase::ValidateNodeState}] = {{Error::AccessDenied}};
  EXPECT_FALSE(add_node(environment(), link_, id, "Gamma", {}));
  EXPECT_EQ(unmatched(), Lines{});
  EXPECT_EQ(everything(), before);
}

TEST_F(NamesOfScenario, are_warned_of_once) {
  name_resource("App");
  const test::WrittenLog log;
  ScenarioNames names(config_.scenario, store_);
  create_with();
  names.warn_of_unmatched();
  names.warn_of_unmatched();
  EXPECT_EQ(log.count("WARNING [scenario] f:2: key: \"App\""), 1u);
}

TEST_F(NamesOfScenario, cost_nothing_when_there_are_none) {
  const test::WrittenLog log;
  ScenarioNames(config_.scenario, store_).warn_of_unmatched();
  note_nodes_asked_for(config_.scenario, store_, {"Alpha"});
  EXPECT_EQ(store_.reads_and_writes, 0u);
}

}  // namespace
}  // namespace clus::setup
