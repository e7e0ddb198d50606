#include "membership/derive.hpp"

#include <gtest/gtest.h>

#include <sstream>
#include <string>

namespace clus::membership {
namespace {

constexpr Millis kDerivedAt_ms = 10'000'000, kQuarantineEnd_ms = kDerivedAt_ms + 500;

// A word for each node. U: it was a member. D: it was not. o: off. s: stopped. x: without a link. /: on the second side.
// q: quarantined. 0: without a vote. w: it owns a witness, which votes. The word "lost": there was no quorum.
ClusterFacts cluster_from(const std::string& words) {
  ClusterFacts facts{.now_ms = kDerivedAt_ms};
  std::istringstream stream(words);
  for (std::string word; stream >> word && word != "lost";) {
    const auto has = [&](char letter) { return word.find(letter) != std::string::npos; };
    const auto number = static_cast<std::uint32_t>(facts.nodes.size() + 1);
    facts.nodes.push_back({.number = number,
                           .service = has('o')   ? Service::Off
                                      : has('s') ? Service::Stopped
                                                 : Service::Started,
                           .has_link = !has('x'),
                           .is_split_off = has('/'),
                           .quarantined_until_ms = has('q') ? kQuarantineEnd_ms : 0,
                           .is_member = has('U'),
                           .vote = has('0') ? 0U : 1U});
    if (has('w')) facts.witness_owner = number;
  }
  facts.witness.configured = facts.witness.up = facts.witness_votes = facts.witness_owner != 0;
  facts.rules.keeps_three = true;
  facts.has_quorum = !words.ends_with("lost");
  return facts;
}

std::string outcome_in(const Derived& derived) {
  std::string text, votes;
  for (const NodeFacts& node : derived.cluster.nodes) {
    text += std::string(node.is_member ? "Up" : name_of(absence_of(node, kDerivedAt_ms))) + ' ';
    votes += std::to_string(node.vote);
  }
  return text + votes + (derived.quorum_lost ? " lost" : "") + (derived.quorum_regained ? " regained" : "");
}

struct DeriveRow {
  const char *sentence = "", *facts = "", *outcome = "";
  Occasion occasion{};
};

constexpr DeriveRow kDeriveRows[] = {
    {"a majority survives and elects anew", "U U Uo", "Up Up Off 100"},
    {"simultaneous losses count together", "U Uo Us", "Up Off Stopped 111 lost"},
    {"the only voter takes the quorum with it", "Uo U0", "Off Up 10 lost"},
    {"an agreed stop hands the vote over", "Us U0", "Stopped Up 01", {Occasion::Kind::Decision}},
    {"the larger side of a split goes on", "U U/ U/", "SplitOff Up Up 010"},
    {"a tie goes to the owner of the witness", "U U/w", "SplitOff Up 11"},
    {"a link beats the owner of the witness", "Uxw U", "Disconnected Up 11"},
    {"a running cluster keeps its witness", "Uxw D", "Up Disconnected 11"},
    {"nodes without links do not wait as members", "Ux Ux Ux", "Disconnected Disconnected Disconnected 111 lost"},
    {"the other side forms as soon as it can", "Uow D/", "Off Up 11 lost regained"},
    {"either side can regain quorum", "D D/ D/ lost", "SplitOff Up Up 010 regained"},
    {"of equal sides without quorum the lowest number is up", "D/ D Do lost", "Up SplitOff Off 111"},
    {"a running cluster enforces quarantine", "U U Dq", "Up Up Quarantined 111"},
    {"a quarantined node helps to form", "U Uo Dq", "Up Off Up 100 lost regained"},
    {"force chooses the side", "U Do D/ lost", "SplitOff Off Up 001 regained", {Occasion::Kind::Force, 3}},
    {"force takes nothing from a running cluster", "U U D/", "Up Up SplitOff 111", {Occasion::Kind::Force, 3}},
};

TEST(Derive, follows_its_rules_under_either_name_of_a_split_and_is_then_at_rest) {
  for (const DeriveRow& row : kDeriveRows) {
    ClusterFacts facts = cluster_from(row.facts);
    const Derived derived = derive(facts, row.occasion);
    EXPECT_EQ(outcome_in(derived), row.outcome) << row.sentence;
    EXPECT_TRUE(derive(derived.cluster).cluster.nodes == derived.cluster.nodes) << row.sentence;
    for (NodeFacts& node : facts.nodes) node.is_split_off = !node.is_split_off;
    EXPECT_TRUE(derive(facts, row.occasion).cluster.nodes == derived.cluster.nodes) << row.sentence;
  }
}

TEST(Derive, the_end_of_a_quarantine_is_a_deadline_only_for_a_node_that_could_join) {
  EXPECT_EQ(derive(cluster_from("U U Dq")).cluster.nodes[2].due_ms, kQuarantineEnd_ms);
  for (const char* words : {"U U Dqo", "U U Dqx"}) EXPECT_EQ(derive(cluster_from(words)).cluster.nodes[2].due_ms, 0);
}

TEST(Derive, a_loss_counts_toward_quarantine_for_an_hour) {
  ClusterFacts facts = cluster_from("U U Uo");
  facts.quarantine = {2, 1'000};
  facts.nodes[2].losses_ms = {kDerivedAt_ms - 3'599'999};
  EXPECT_EQ(outcome_in(derive(facts)), "Up Up Quarantined 100");
  facts.nodes[2].losses_ms = {kDerivedAt_ms - 3'600'000};
  EXPECT_EQ(outcome_in(derive(facts)), "Up Up Off 100");
}

TEST(Derive, a_forced_minority_inherits_the_vote_of_its_evicted_voter) {
  ClusterFacts facts = cluster_from("U0 D0/ D0/");
  facts.rules.dynamic = false;
  EXPECT_EQ(outcome_in(derive(facts, {Occasion::Kind::Decision})), "Up SplitOff SplitOff 100");
}

TEST(Derive, only_a_witness_that_is_online_ends_a_forced_quorum_or_gets_a_vote) {
  ClusterFacts facts = cluster_from("U Do0");
  facts.is_forced = true;
  facts.witness = {true, true};
  for (const bool is_online : {false, true}) {
    facts.is_witness_online = is_online;
    const ClusterFacts next = derive(facts, {Occasion::Kind::Witness}).cluster;
    EXPECT_TRUE(next.has_quorum);
    EXPECT_EQ(next.is_forced, !is_online);
    EXPECT_EQ(next.witness_votes, is_online);
  }
}

TEST(Derive, a_forced_quorum_outlasts_the_loss_of_either_of_two_members_but_not_of_both) {
  for (const char* words : {"Uo U0 Do0 Do0 Do0", "U U0o Do0 Do0 Do0", "Uo U0o Do0 Do0 D0"}) {
    ClusterFacts facts = cluster_from(words);
    facts.is_forced = true;
    const ClusterFacts next = derive(facts).cluster;
    const bool has_survivor = facts.nodes[4].service == Service::Off;
    EXPECT_EQ(next.has_quorum, has_survivor) << words;
    EXPECT_EQ(next.is_forced, has_survivor) << words;
  }
}

TEST(Derive, a_forced_quorum_leaves_fixed_votes_alone) {
  for (const bool is_disk_only : {false, true}) {
    ClusterFacts facts = cluster_from(is_disk_only ? "U0w Do0 Do0 lost" : "U Do Do lost");
    facts.witness.up = false;
    facts.rules = {.kind = is_disk_only ? QuorumKind::DiskOnly : QuorumKind::Majority, .dynamic = is_disk_only};
    const std::string votes = is_disk_only ? "000" : "111";
    const Derived forced = derive(facts, {Occasion::Kind::Force, 1});
    EXPECT_EQ(outcome_in(forced), "Up Off Off " + votes + " regained");
    facts = forced.cluster;
    for (const Service service : {Service::Off, Service::Started}) {
      facts.nodes[0].service = service;
      facts = derive(facts).cluster;
    }
    EXPECT_FALSE(facts.has_quorum) << votes;
  }
}

TEST(Derive, a_site_keeps_its_votes_and_needs_one_member) {
  ClusterFacts facts = cluster_from("Uo Uo U0");
  facts.has_site_votes = true;
  EXPECT_EQ(outcome_in(derive(facts)), "Off Off Up 110");
}

}  // namespace
}  // namespace clus::membership
