#include "faults/fault.hpp"

#include <gtest/gtest.h>

namespace clus::faults {
namespace {

bool every_fault(const Fault&) { return true; }

TEST(Faults, follow_each_other_up_to_the_first_outcome_and_their_delays_add_up) {
  const std::vector<Fault> all = {{.number = 1, .delay_ms = 10},
                                  {.number = 2, .delay_ms = 5, .status = Error::GenFailure},
                                  {.number = 3, .delay_ms = 100, .hangs = true}};
  EXPECT_EQ(effect_of(all, every_fault), (Effect{15, Error::GenFailure, false, 2}));
  EXPECT_EQ(effect_of(all, [](const Fault& fault) { return fault.number != 2; }), (Effect{110, Error::None, true, 3}));
  EXPECT_EQ(effect_of({}, every_fault), Effect{});
}

TEST(Faults, behind_an_earlier_outcome_do_nothing) {
  const Effect before{{}, Error::Timeout, false, 7};
  EXPECT_EQ(effect_of({{.delay_ms = 10, .status = Error::GenFailure}}, every_fault, before), before);
}

TEST(Faults, are_used_up_only_when_they_are_met) {
  std::vector<Fault> all = {{.number = 1, .delay_ms = 10},
                            {.number = 2, .times = 2, .status = Error::GenFailure},
                            {.number = 3, .times = 1, .hangs = true}};
  std::vector<std::uint32_t> met;
  do met.push_back(effect_of(all, every_fault).fault);
  while (use_up(all, every_fault));
  EXPECT_EQ(met, (std::vector<std::uint32_t>{2, 2, 3, 0}));
  EXPECT_EQ(all.size(), 1U);
}

TEST(Faults, know_a_node_by_its_first_label_in_any_case) {
  EXPECT_TRUE(Fault{}.is_on("N1"));
  EXPECT_TRUE((Fault{.nodes = {"N1", "n2"}}.is_on("N2.example.com")));
  EXPECT_FALSE((Fault{.nodes = {"N1"}}.is_on("N10")));
}

TEST(Faults, overlap_only_if_one_operation_can_meet_both) {
  const Fault start{.name = "App", .step = Step::Start, .nodes = {"N1"}};
  EXPECT_TRUE(can_overlap(start, {.name = "APP", .step = Step::Start}));
  EXPECT_TRUE(can_overlap(start, {.kind = Kind::Type, .name = "Generic Service", .step = Step::Start}));
  EXPECT_FALSE(can_overlap(start, {.name = "App", .step = Step::Start, .nodes = {"N2"}}));
  EXPECT_FALSE(can_overlap(start, {.name = "App", .step = Step::Stop}));
  EXPECT_FALSE(can_overlap(start, {.name = "Disk", .step = Step::Start}));
  const Fault move{.kind = Kind::Function, .name = "MoveClusterGroup"};
  EXPECT_TRUE(can_overlap(move, {.kind = Kind::Function, .name = "MoveClusterGroupEx"}));
  EXPECT_FALSE(can_overlap(move, {.kind = Kind::Function, .name = "OpenCluster"}));
  EXPECT_FALSE(can_overlap({.name = "App", .step = Step::Lock}, {.name = "App", .step = Step::Lock}));
}

}  // namespace
}  // namespace clus::faults
