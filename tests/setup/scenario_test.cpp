#include "setup/scenario.hpp"

#include <vector>

#include "fixture.hpp"
#include "setup/phase_faults.hpp"

namespace clus::setup {
namespace {

using faults::Fault;

constexpr std::uint32_t kCleanup = 405;

Fault always(std::uint32_t phase, Error status, Millis delay_ms = 0) { return {.phase = phase, .delay_ms = delay_ms, .status = status}; }
Fault once(std::uint32_t phase, Error status, Millis delay_ms = 0) { return {.phase = phase, .times = 1, .delay_ms = delay_ms, .status = status}; }
Fault silent(std::uint32_t phase = 0) { return {.phase = phase, .hangs = true}; }
Fault slow(Millis delay_ms, std::uint32_t phase = 0) { return {.phase = phase, .delay_ms = delay_ms}; }

struct Row {
  const char* name;
  std::vector<Fault> own, everybodys;      // of node N1 and of "*"
  std::vector<Phase> steps;                // taken by n1
  Error status;                            // of the last
  Millis delay_ms;
};

const Row kRows[] = {
    {"without_faults_all_is_well", {}, {}, {Phase::ValidateNodeState}, Error::None, 0},
    {"fault_of_a_phase_holds_there", {always(102, Error::AccessDenied)}, {}, {Phase::ValidateNetft}, Error::AccessDenied, 0},
    {"fault_of_a_phase_holds_nowhere_else", {always(102, Error::AccessDenied)}, {}, {Phase::ValidateNodeState}, Error::None, 0},
    {"fault_without_phase_holds_everywhere", {always(0, Error::AccessDenied)}, {}, {Phase::NodeUp}, Error::AccessDenied, 0},
    {"always_holds_again", {always(100, Error::AccessDenied)}, {}, {Phase::ValidateNodeState, Phase::ValidateNodeState}, Error::AccessDenied, 0},
    {"once_holds_the_first_time", {once(100, Error::AccessDenied)}, {}, {Phase::ValidateNodeState}, Error::AccessDenied, 0},
    {"once_does_not_hold_again", {once(100, Error::AccessDenied)}, {}, {Phase::ValidateNodeState, Phase::ValidateNodeState}, Error::None, 0},
    {"once_without_phase_is_used_up_by_the_first", {once(0, Error::AccessDenied)}, {}, {Phase::ValidateNodeState, Phase::ValidateNetft}, Error::None, 0},
    {"once_is_not_used_up_by_another_phase", {once(102, Error::AccessDenied)}, {}, {Phase::ValidateNodeState, Phase::ValidateNetft}, Error::AccessDenied, 0},
    {"after_once_the_next_fault_holds", {once(100, Error::AccessDenied), always(100, Error::GenFailure)}, {},
     {Phase::ValidateNodeState, Phase::ValidateNodeState}, Error::GenFailure, 0},
    {"everybodys_fault_holds_for_a_node_without_its_own", {}, {always(100, Error::AccessDenied)}, {Phase::ValidateNodeState}, Error::AccessDenied, 0},
    {"own_fault_comes_before_everybodys", {always(100, Error::GenFailure)}, {always(100, Error::AccessDenied)}, {Phase::ValidateNodeState}, Error::GenFailure, 0},
    {"everybodys_fault_holds_where_the_own_does_not", {always(102, Error::GenFailure)}, {always(100, Error::AccessDenied)},
     {Phase::ValidateNodeState}, Error::AccessDenied, 0},
    {"unreachable_is_its_status", {silent()}, {}, {Phase::ValidateNodeState}, Error::NodeUnreachable, 0},
    {"delay_comes_with_a_status", {always(100, Error::AccessDenied, 30)}, {}, {Phase::ValidateNodeState}, Error::AccessDenied, 30},
    {"delay_alone_is_no_failure", {slow(30)}, {}, {Phase::ValidateNodeState}, Error::None, 30},
    {"delay_alone_hides_no_status_behind_it", {slow(30), always(100, Error::AccessDenied, 5)}, {}, {Phase::ValidateNodeState},
     Error::AccessDenied, 35},
    {"delays_add_up", {slow(30), slow(5, 100)}, {}, {Phase::ValidateNodeState}, Error::None, 35},
    {"status_hides_what_is_behind_it", {always(100, Error::AccessDenied), slow(30)}, {}, {Phase::ValidateNodeState}, Error::AccessDenied, 0},
    {"own_delay_comes_before_everybodys_fault", {slow(30)}, {always(100, Error::AccessDenied, 5)}, {Phase::ValidateNodeState}, Error::None, 30},
    {"status_without_phase_fails_no_clean_up", {always(0, Error::AccessDenied)}, {}, {Phase::FailureCleanup}, Error::None, 0},
    {"status_without_phase_fails_no_clean_up_of_an_evicted_node", {always(0, Error::AccessDenied)}, {}, {Phase::CleanupNode}, Error::None, 0},
    {"status_without_phase_delays_no_clean_up", {always(0, Error::AccessDenied, 30)}, {}, {Phase::FailureCleanup}, Error::None, 0},
    {"once_without_phase_is_not_used_up_by_a_clean_up", {once(0, Error::AccessDenied)}, {}, {Phase::FailureCleanup, Phase::ValidateNodeState},
     Error::AccessDenied, 0},
    {"unreachable_without_phase_is_so_when_cleaned", {silent()}, {}, {Phase::FailureCleanup}, Error::NodeUnreachable, 0},
    {"delay_without_phase_delays_the_clean_up", {slow(30)}, {}, {Phase::CleanupNode}, Error::None, 30},
    {"status_of_the_clean_up_fails_it", {always(kCleanup, Error::GenFailure)}, {}, {Phase::CleanupNode}, Error::GenFailure, 0},
    {"clean_up_is_one_step_after_a_failure_too", {always(kCleanup, Error::GenFailure)}, {}, {Phase::FailureCleanup}, Error::GenFailure, 0},
    {"behind_a_status_without_phase_the_next_fault_is_looked_at", {always(0, Error::AccessDenied), always(kCleanup, Error::GenFailure)}, {},
     {Phase::CleanupNode}, Error::GenFailure, 0},
    {"nothing_holds_in_the_eviction_itself", {slow(30), silent()}, {always(0, Error::AccessDenied)}, {Phase::EvictNode}, Error::None, 0},
};

config::Scenario scenario_of(std::vector<Fault> own, std::vector<Fault> everybodys = {}) {
  config::Scenario scenario;
  scenario.nodes["N1"] = std::move(own);
  scenario.nodes["*"] = std::move(everybodys);
  return scenario;
}

class Scenario : public test::SetupTest {
 protected:
  static constexpr Millis kRejoin_ms = 5'000;

  PhaseFaults engine_for(std::vector<Fault> own, std::vector<Fault> everybodys = {}) {
    config_.scenario = scenario_of(std::move(own), std::move(everybodys));
    return {faults::kCreate, config_.scenario};
  }

  Error status_in(PhaseFaults& engine, Phase phase, const std::string& node = "N1") {
    return engine.trigger(context_, phase, node).effect.status;
  }

  // Of N1, if a create leaves it behind in this phase, 10 ms after it began.
  Millis time_to_join_from(Phase phase, std::vector<Fault> own) {
    PhaseFaults engine = engine_for(std::move(own));
    (void)status_in(engine, phase);
    return engine.time_to_join("N1", phase, clock_.now() + 10, kRejoin_ms);
  }
};

class ScenarioStep : public Scenario, public testing::WithParamInterface<Row> {};

TEST_P(ScenarioStep, behaves) {
  PhaseFaults engine = engine_for(GetParam().own, GetParam().everybodys);
  Injection last;
  for (const Phase step : GetParam().steps) last = engine.trigger(context_, step, "n1.example.org");
  EXPECT_EQ(to_win32(last.effect.status), to_win32(GetParam().status));
  EXPECT_EQ(last.effect.is_injected(), GetParam().status != Error::None);
  EXPECT_EQ(last.delay_ms(), GetParam().delay_ms);
}

INSTANTIATE_TEST_SUITE_P(rows, ScenarioStep, testing::ValuesIn(kRows), [](const auto& row) { return row.param.name; });

TEST_F(Scenario, everybodys_fault_happens_once_to_each) {
  PhaseFaults engine = engine_for({}, {once(100, Error::AccessDenied)});
  for (const char* node : {"N1", "N2"}) {
    EXPECT_EQ(status_in(engine, Phase::ValidateNodeState, node), Error::AccessDenied) << node;
    EXPECT_EQ(status_in(engine, Phase::ValidateNodeState, node), Error::None) << node;
  }
}

TEST_F(Scenario, each_call_begins_anew) {
  config_.scenario = scenario_of({once(100, Error::AccessDenied)});
  for (int i = 0; i < 2; ++i) EXPECT_EQ(create("CL", {"N1"}).error(), Error::AccessDenied);
}

TEST_F(Scenario, fault_of_another_node_does_not_hold) {
  PhaseFaults engine = engine_for({always(0, Error::AccessDenied)});
  EXPECT_EQ(status_in(engine, Phase::ValidateNodeState, "N11"), Error::None);
}

TEST_F(Scenario, everybodys_fault_does_not_hold_for_the_cluster) {
  PhaseFaults engine = engine_for({}, {always(0, Error::AccessDenied)});
  EXPECT_EQ(status_in(engine, Phase::FormingCluster, ""), Error::None);
}

TEST_F(Scenario, time_to_join_is_the_rest_of_the_running_delay_and_all_later_ones) {
  const std::vector<Fault> entries{slow(1'000, 100), slow(20, 104), slow(30, 302)};
  EXPECT_EQ(time_to_join_from(Phase::ValidateNodeState, entries), 1'040);
  EXPECT_EQ(time_to_join_from(Phase::ConfigureClusSvc, entries), 40);
  EXPECT_EQ(time_to_join_from(Phase::NodeUp, entries), 20);
}

TEST_F(Scenario, time_to_join_includes_a_delay_that_is_consumed) {
  EXPECT_EQ(time_to_join_from(Phase::StartingClusSvc, {once(105, Error::None, 600'000)}), 599'990);
  EXPECT_EQ(time_to_join_from(Phase::StartingClusSvc, {once(105, Error::None, 600'000), once(302, Error::GenFailure)}), 599'990);
}

TEST_F(Scenario, time_to_join_includes_the_delay_of_a_phase_that_is_repeated) {
  EXPECT_EQ(time_to_join_from(Phase::StartingClusSvc, {once(105, Error::NodeUnreachable), slow(600'000, 105)}), 600'000);
}

TEST_F(Scenario, time_to_join_is_that_of_a_rejoin_where_a_lasting_error_waits) {
  EXPECT_EQ(time_to_join_from(Phase::ConfigureClusSvc, {slow(20, 104), always(105, Error::AccessDenied, 5), slow(3, 302)}), kRejoin_ms);
}

TEST_F(Scenario, time_to_join_is_at_least_that_of_a_rejoin_where_a_single_error_waits) {
  EXPECT_EQ(time_to_join_from(Phase::ConfigureClusSvc, {slow(20, 104), once(105, Error::AccessDenied)}), kRejoin_ms);
}

TEST_F(Scenario, time_to_join_is_extended_by_a_pause_and_consumes_nothing) {
  PhaseFaults engine = engine_for({slow(100, 100), once(105, Error::None, 7)});
  (void)status_in(engine, Phase::ValidateNodeState);
  engine.postpone(1'000);
  for (int i = 0; i < 2; ++i) EXPECT_EQ(engine.time_to_join("N1", Phase::ValidateNodeState, clock_.now() + 1'000, kRejoin_ms), 107);
}

struct RejoinRow {
  const char* name;
  std::vector<Fault> own, everybodys;
  Error status;
};

const RejoinRow kRejoins[] = {
    {"without_faults_succeeds", {}, {}, Error::None},
    {"what_happens_once_is_over", {once(105, Error::AccessDenied)}, {}, Error::None},
    {"what_happens_always_still_does", {always(105, Error::AccessDenied)}, {}, Error::AccessDenied},
    {"unreachable_stays_so", {silent()}, {}, Error::NodeUnreachable},
    {"slow_is_no_reason", {slow(1'000)}, {}, Error::None},
    {"slow_hides_no_reason_behind_it", {slow(1'000), always(105, Error::AccessDenied)}, {}, Error::AccessDenied},
    {"slow_comes_before_everybodys_reason", {slow(1'000)}, {always(105, Error::AccessDenied)}, Error::None},
    {"everybodys_fault_holds", {}, {always(302, Error::GenFailure)}, Error::GenFailure},
    {"first_step_that_fails_says_why", {always(105, Error::AccessDenied), always(100, Error::GenFailure)}, {}, Error::GenFailure},
    {"fault_of_the_clean_up_is_no_reason", {always(kCleanup, Error::GenFailure)}, {}, Error::None},
};

class Rejoin : public testing::TestWithParam<RejoinRow> {};

TEST_P(Rejoin, of_a_member_by_itself) {
  EXPECT_EQ(to_win32(rejoin(scenario_of(GetParam().own, GetParam().everybodys), "n1")), to_win32(GetParam().status));
}

INSTANTIATE_TEST_SUITE_P(rows, Rejoin, testing::ValuesIn(kRejoins), [](const auto& row) { return row.param.name; });

TEST(SimulationOf, has_the_times_and_a_fault_for_each_thing_that_an_entry_says) {
  config::Config config;
  EXPECT_TRUE(simulation_of(config).is_default);
  config.timeouts.online_ms = 7;
  EXPECT_FALSE(simulation_of(config).is_default);
  config.scenario.resources["DISK"] = {Error::GenFailure, {"N2"}, 500, 3};
  const faults::Simulation simulation = simulation_of(config);
  EXPECT_EQ(simulation.start_ms, 7);
  EXPECT_EQ(simulation.stop_ms, config.timeouts.offline_ms);
  const auto effect = [&](faults::Step step, const char* node) {
    return faults::effect_of(simulation.scenario, [&](const auto& fault) { return fault.step == step && fault.is_on(node); });
  };
  EXPECT_EQ(effect(faults::Step::Start, "n2.example.com"), (faults::Effect{500, Error::GenFailure}));
  EXPECT_EQ(effect(faults::Step::Start, "N1"), faults::Effect{500});
  EXPECT_EQ(effect(faults::Step::Stop, "N2"), faults::Effect{3});
}

}  // namespace
}  // namespace clus::setup
