#include "explore/causes.hpp"

#include <gtest/gtest.h>

namespace clusctl::explore {
namespace {

Finding found_at(const std::string& id, std::set<std::string> symptoms = {}, const std::string& kind = "wrong-result") {
  return {.kind = kind, .text = {}, .symptoms = std::move(symptoms), .id = id};
}

Trial run_with(const std::string& name, std::vector<Finding> findings) {
  Trial trial;
  trial.disturbance = name == kUndisturbed ? name : "F:1:" + name;
  trial.findings = std::move(findings);
  return trial;
}

Lines merged_ids(const std::vector<Trial>& trials) {
  Lines all;
  for (const Cause& cause : causes_in(trials).findings) {
    all.push_back(cause.finding->id);
    for (const Finding* const other : cause.others) all.back() += other->id;
  }
  return all;
}

TEST(ExploreCauses, merge_places_with_the_same_symptoms) {
  EXPECT_EQ(merged_ids({run_with("E", {found_at("a", {"x"})}), run_with("E", {found_at("b", {"x", "y"})}),
                        run_with("E", {found_at("c", {"x"})})}),
            (Lines{"ac", "b"}));
}

TEST(ExploreCauses, stay_apart_although_one_outage_shows_both) {
  EXPECT_EQ(merged_ids({run_with("quorum-lost", {found_at("a", {"x", "y"})}), run_with("E", {found_at("b", {"x"})}),
                        run_with("E", {found_at("c", {"y"})})}),
            (Lines{"ba", "c"}));
}

TEST(ExploreCauses, merge_what_follows_from_one_null_handle_but_not_its_leaks) {
  EXPECT_EQ(merged_ids({run_with("E", {found_at("a", {}, "leak"), found_at("b", {}, "leak"), found_at("c"),
                                       found_at("d", {}, "invalid-handle")})}),
            (Lines{"dc", "ab"}));
}

TEST(ExploreCauses, hide_nothing_behind_a_finding_that_every_run_has) {
  const Finding always = found_at("a", {}, "invalid-handle");
  EXPECT_EQ(merged_ids({run_with(kUndisturbed, {always}), run_with("E", {always, found_at("b")})}), (Lines{"a", "b"}));
}

}  // namespace
}  // namespace clusctl::explore
