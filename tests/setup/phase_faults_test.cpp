// Stored faults in the phases of setup calls.
#include "setup/phase_faults.hpp"
#include "faults/phases.hpp"

#include <chrono>

#include "base/cause.hpp"
#include "machines_fixture.hpp"
#include "model/faults/faults.hpp"
#include "model/state/objects/object_names.hpp"
#include "model/state/objects/status.hpp"
#include "setup/embedded_link.hpp"
#include "setup/scenario.hpp"

namespace clus::setup {
namespace {

using faults::kAdd;
using faults::kCreate;
using faults::kDestroy;
using faults::kEvict;
using faults::objection_to_phase;

constexpr Error kAskedStatus = Error::GenFailure;  // 31
constexpr Millis kAskedDelay_ms = 300;             // less than the grace

faults::Fault fault_in(std::string_view call, std::uint32_t phase, std::vector<std::string> nodes = {},
                       Error status = kAskedStatus, std::uint32_t times = faults::kAlways) {
  return {.kind = faults::Kind::Phase,
          .name = std::string(call),
          .phase = phase,
          .nodes = std::move(nodes),
          .times = times,
          .status = status};
}

faults::Fault delay_in(std::string_view call, std::uint32_t phase, Millis delay_ms, std::vector<std::string> nodes = {},
                       std::uint32_t times = faults::kAlways) {
  faults::Fault fault = fault_in(call, phase, std::move(nodes), Error::None, times);
  fault.delay_ms = delay_ms;
  return fault;
}

class FaultsOfPhases : public test::MachinesTest {
 protected:
  FaultsOfPhases() { config_.timeouts.retry_ms = 1; }

  void ask_for(const faults::Fault& fault) {
    ASSERT_EQ(objection_to_phase(fault), "");
    if (uses_scenario_) return config_.scenario.phases.push_back(fault);
    ASSERT_TRUE(model::add_fault(context_, {id_, "CL"}, fault));
  }
  void clear_all() { ASSERT_TRUE(model::clear_faults(context_, {id_, "CL"}, {})); }
  std::size_t faults_left() { return model::list_faults(context_, {id_, "CL"})->size(); }

  // Creates CL of A, B and C; adds D; evicts C; or destroys CL.
  Error play(std::string_view call, const Environment& where, WaitingLink& link, const Progress& progress) {
    cause::forget();
    lines_.clear();
    if (call == kAdd) return add_node(where, link, id_, "D", progress).error();
    if (call == kEvict) return evict_node(where, link, id_, 3, "C", 10'000).status;
    if (call == kDestroy) return destroy_cluster(where, link, id_, progress).error();
    const auto made = create_cluster(
        where, link, {.name = "CL", .nodes = {"A", "B", "C"}, .addresses = {{"10.0.0.9", 24}}}, progress);
    if (made) id_ = *made;
    return made.error();
  }
  Error play(std::string_view call) {
    test::ScriptedLink link(clock_);
    return play(call, environment(), link, recorder());
  }

  // "ABC", with the nodes that are not up in lower case; empty: there is no cluster.
  std::string nodes_of_cluster() {
    const auto id = model::find_cluster(context_, "CL");
    if (!id) return {};
    std::string text;
    const auto view = model::read_view(context_, *id);
    for (const auto& node : view->nodes) text += static_cast<char>(node.name[0] + (node.runs() ? 0 : 'a' - 'A'));
    return text;
  }

  ResourceState state_of_resource(const std::string& name) {
    const auto resource = model::find_object(context_, id_, model::ObjectKind::Resource, name);
    return model::resource_status(context_, id_, (*resource)->name)->state;
  }

  // As a program without a scenario does.
  void look_after(Millis time_ms) {
    clock_.advance_to(clock_.now() + time_ms);
    ASSERT_TRUE(model::settle(context_, id_, 5'000, [](const std::string&) { return Error::None; }));
  }

  static bool is_told(Error status, const std::string& part) {
    return cause::kept_for(status).find(part) != std::string_view::npos;
  }

  bool uses_scenario_ = false;
};

TEST_F(FaultsOfPhases, of_a_scenario_follow_the_stored_ones_and_count_per_call) {
  ask_for(fault_in(kCreate, 200, {}, Error::AccessDenied, 1));
  config_.scenario.phases = {fault_in(kCreate, 200, {}, kAskedStatus, 1)};
  for (const Error expected : {Error::AccessDenied, kAskedStatus, kAskedStatus}) EXPECT_EQ(play(kCreate), expected);
  config_.scenario.phases = {fault_in(kCreate, 105, {}, kAskedStatus, 1)};
  EXPECT_EQ(play(kCreate), Error::None);
  EXPECT_EQ(nodes_of_cluster(), "aBC");
  EXPECT_EQ(rejoin(config_.scenario, "A"), Error::None);
  config_.scenario.phases = {fault_in(kCreate, 105, {"A"})};
  EXPECT_EQ(rejoin(config_.scenario, "A"), kAskedStatus);
  EXPECT_EQ(rejoin(config_.scenario, "B"), Error::None);
}

TEST_F(FaultsOfPhases, of_a_scenario_are_named_when_they_time_out_or_never_trigger) {
  const test::WrittenLog written;
  config_.scenario.phases = {delay_in(kCreate, 200, 1), fault_in(kCreate, 302, {"A"}), delay_in(kDestroy, 405, 600)};
  ASSERT_EQ(play(kCreate), Error::None);
  EXPECT_EQ(written.count("had no effect"), 1u);
  EXPECT_EQ(written.count("302 (NodeUp) had no effect"), 1u);
  EXPECT_EQ(play(kDestroy), Error::Timeout);
  EXPECT_TRUE(is_told(Error::Timeout, "timeouts.grace_ms allows 500 ms. The scenario has a delay_ms."));
  EXPECT_EQ(written.count("in phase 405 (CleanupNode) of C"), 1u);
}

TEST_F(FaultsOfPhases, each_entry_that_is_not_reached_gets_a_warning_under_either_key) {
  const test::WrittenLog written;
  config_.scenario.phases = {delay_in(kCreate, 301, 1, {"A"}), delay_in(kCreate, 301, 1, {"B"})};
  config_.scenario.nodes["A"] = {{.phase = 302, .status = kAskedStatus}, {.phase = 105, .delay_ms = 1}};
  config_.scenario.nodes["B"] = {{.phase = 405, .status = kAskedStatus}};
  config_.scenario.nodes["D"] = {{.status = kAskedStatus}};
  ASSERT_EQ(play(kCreate), Error::None);
  EXPECT_EQ(written.count("scenario.phases: the entry for phase 301 (AddNodeToCluster) had no effect"), 1u);
  EXPECT_EQ(written.count("scenario.nodes.A: the entry for phase 302 (NodeUp) had no effect"), 1u);
  EXPECT_EQ(written.count("scenario.nodes.D: the entry for all phases had no effect"), 1u);
  EXPECT_EQ(written.count("had no effect"), 3u) << "a create that succeeds has no cleanup";
  ASSERT_EQ(play(kEvict), Error::None);
  EXPECT_EQ(written.count("scenario.nodes.B: the entry for phase 405 (CleanupNode) had no effect"), 1u);
  EXPECT_EQ(written.count("had no effect"), 4u);
}

TEST_F(FaultsOfPhases, the_cause_and_the_log_of_each_call_name_the_entry_of_a_node) {
  config_.file = "staged.json";
  for (const std::string_view call : {kCreate, kAdd, kEvict, kDestroy}) {
    const test::WrittenLog written;
    config_.scenario.nodes["*"] = {{.phase = 100, .status = Error::NodeAlreadyMember},
                                   {.phase = 405, .status = kAskedStatus}};
    const Error result = play(call);
    EXPECT_TRUE(is_told(result, "injected this. See scenario.nodes.* in staged.json.")) << cause::kept_for(result);
    EXPECT_FALSE(is_told(result, "Evict it"));
    EXPECT_GT(written.count(", by the scenario (scenario.nodes.*)"), 0u) << call;
    EXPECT_EQ(written.count("scenario.nodes.*"), written.count("\n")) << written.text();
    config_.scenario.nodes.clear();
    if (call == kCreate) {
      ASSERT_EQ(play(kCreate), Error::None);
    }
  }
}

TEST_F(FaultsOfPhases, the_log_names_the_delay_that_leaves_a_node_behind) {
  const test::WrittenLog written;
  config_.scenario.nodes["C"] = {{.phase = 105, .times = 1, .delay_ms = 600'000}};
  ASSERT_EQ(play(kCreate), Error::None);
  EXPECT_EQ(written.count("of C: ERROR_TIMEOUT (1460), delayed by the scenario (scenario.nodes.C)"), 1u);
  look_after(590'000);
  EXPECT_EQ(nodes_of_cluster(), "ABc");
  look_after(10'000);
  EXPECT_EQ(nodes_of_cluster(), "ABC");
}

TEST_F(FaultsOfPhases, a_timeout_during_the_retries_of_an_unreachable_node_names_the_scenario) {
  const test::WrittenLog written;
  config_.timeouts.create_ms = 150;
  config_.timeouts.retry_ms = 1'000;
  config_.scenario.nodes["*"] = {{.hangs = true}};
  ASSERT_EQ(play(kCreate), Error::Timeout);
  EXPECT_TRUE(is_told(Error::Timeout, "A node has failed with an injected error. See scenario.nodes.*."));
  EXPECT_GT(written.count("ERROR_TIMEOUT (1460), after an error from the scenario (scenario.nodes.*)"), 0u);
}

TEST_F(FaultsOfPhases, an_injected_refusal_of_an_eviction_keeps_its_code) {
  ASSERT_EQ(play(kCreate), Error::None);
  ask_for(fault_in(kEvict, 404, {}, Error::CantEvictActiveNode));
  EXPECT_EQ(play(kEvict), Error::CantEvictActiveNode);
  EXPECT_TRUE(is_told(Error::CantEvictActiveNode, "Fault 1 injected this."));
}

using Pace = FaultsOfPhases;

TEST_F(Pace, makes_the_time_follow_the_percentage) {
  config_.scenario.pace_ms = 100'000;
  for (const std::string_view call : {kCreate, kAdd, kDestroy}) {
    test::ScriptedLink link(clock_);
    Millis last_ms = 0;
    at_line_ = [&](const ProgressLine& line) {
      EXPECT_LE(link.paused_ms - std::exchange(last_ms, link.paused_ms), 1'000);
      EXPECT_TRUE(line.mark != Mark::End || link.paused_ms == Millis{line.percent} * 1'000) << lines_.back();
    };
    EXPECT_EQ(play(call, environment(), link, recorder()), Error::None);
    EXPECT_EQ(link.paused_ms, 100'000) << call;
  }
}

TEST_F(Pace, ends_with_a_failure) {
  config_.scenario.pace_ms = 100;
  ask_for(fault_in(kCreate, 100));
  EXPECT_EQ(play(kCreate, environment(), link_, {}), kAskedStatus);
  EXPECT_EQ(link_.paused_ms, 12);
}

TEST_F(Pace, outlasts_every_timeout) {
  config_.scenario.pace_ms = 50;
  config_.timeouts.create_ms = config_.timeouts.grace_ms = 1;
  const auto began = std::chrono::steady_clock::now();
  for (const auto& [call, nodes] : {std::pair(kCreate, "ABC"), std::pair(kAdd, "ABCD"), std::pair(kDestroy, "")}) {
    EXPECT_EQ(play(call, environment(), *make_link(environment()), {}), Error::None);
    EXPECT_EQ(nodes_of_cluster(), nodes);
  }
  EXPECT_GE(std::chrono::steady_clock::now() - began, std::chrono::milliseconds(150));
}

TEST_F(Pace, postpones_the_timers_of_a_call) {
  const auto link = make_link(site());
  const auto began = std::chrono::steady_clock::now();
  link->arm(membership::DeadlinePassed{}, 20);
  link->pause(30);
  EXPECT_TRUE(std::holds_alternative<membership::DeadlinePassed>(link->next()));
  EXPECT_GE(std::chrono::steady_clock::now() - began, std::chrono::milliseconds(49));
}

// The fault of a node's phase is on B and C, or on D.
struct PhaseRow {
  std::string_view call;
  std::uint32_t phase;
  const char* ending;  // of the phase, as the callback gets it; an evict has none
  std::uint32_t result;
  const char* nodes;  // afterwards
};

constexpr PhaseRow kPhaseRows[] = {
    {kCreate, 1, "CL fatal", 31, ""},
    {kCreate, 100, "B fatal", 31, ""},
    {kCreate, 102, "C fatal", 31, ""},
    {kCreate, 103, "C fatal", 31, ""},
    {kCreate, 104, "C fatal", 31, ""},
    {kCreate, 105, "C fatal", 31, ""},
    {kCreate, 106, "CL fatal", 31, ""},
    {kCreate, 107, "CL fatal", 31, ""},
    {kCreate, 108, "CL fatal", 31, ""},
    {kCreate, 109, "CL fatal", 31, ""},
    {kCreate, 200, "CL fatal", 31, ""},
    {kCreate, 201, "CL fatal", 31, ""},
    {kCreate, 202, "CL fatal", 31, ""},
    {kCreate, 203, "Cluster Group fatal", 31, ""},
    {kCreate, 204, "Cluster IP Address warning", 0, "ABC"},
    {kCreate, 205, "Cluster Name warning", 0, "ABC"},
    {kCreate, 206, "Cluster Group warning", 0, "ABC"},
    {kCreate, 300, "C fatal", 31, ""},
    {kCreate, 301, "C fatal", 31, ""},
    {kCreate, 302, "C fatal", 31, ""},
    {kCreate, 999, "C warning", 5, ""},
    {kAdd, 100, "D fatal", 31, "ABC"},
    {kAdd, 102, "D fatal", 31, "ABC"},
    {kAdd, 103, "D fatal", 31, "ABC"},
    {kAdd, 104, "D fatal", 31, "ABC"},
    {kAdd, 105, "D fatal", 31, "ABC"},
    {kAdd, 300, "D fatal", 31, "ABC"},
    {kAdd, 301, "D fatal", 31, "ABC"},
    {kAdd, 302, "D fatal", 31, "ABC"},
    {kAdd, 999, "D warning", 5, "ABC"},
    {kEvict, 404, nullptr, 31, "ABC"},
    {kEvict, 405, nullptr, 5896, "AB"},
    {kDestroy, 402, "CL warning", 31, ""},
    {kDestroy, 403, "Cluster Group fatal", 31, "ABC"},
    {kDestroy, 404, "C warning", 31, ""},
    {kDestroy, 405, "C warning", 31, ""},
    {kDestroy, 406, "Cluster Group fatal", 31, ""},
};

TEST(PhaseRows, are_all_that_a_fault_may_name) {
  std::vector<std::pair<std::string_view, std::uint32_t>> played, accepted;
  for (const PhaseRow& row : kPhaseRows) played.emplace_back(row.call, row.phase);
  for (const std::string_view call : {kCreate, kAdd, kEvict, kDestroy})
    for (std::uint32_t phase = 0; phase <= 1'000; ++phase)
      if (objection_to_phase(fault_in(call, phase)).empty()) accepted.emplace_back(call, phase);
  EXPECT_EQ(played, accepted);
}

class EachPhase : public FaultsOfPhases, public testing::WithParamInterface<PhaseRow> {
 protected:
  // Asks for fault 1. A clean-up needs a failure before it.
  void prepare(faults::Fault fault) {
    arrive("D");
    if (row_.call != kCreate) {
      ASSERT_EQ(play(kCreate), Error::None);
    }
    fault.nodes = {"B", "C"};
    if (row_.call == kAdd) fault.nodes = {"D"};
    if (!objection_to_phase(fault).empty()) fault.nodes.clear();
    ask_for(fault);
    if (is_clean_up()) ask_for(fault_in(row_.call, 105, {}, Error::AccessDenied));
  }
  bool is_clean_up() const { return row_.phase == 999; }

  void expect_failure(Error result) {
    EXPECT_EQ(to_win32(result), row_.result);
    const char* const origin = uses_scenario_  ? "The scenario"
                               : is_clean_up() ? "Fault 2 injected"
                                               : "Fault 1 injected";
    EXPECT_TRUE(result == Error::None || is_told(result, origin)) << cause::kept_for(result);
    EXPECT_EQ(nodes_of_cluster(), row_.nodes);
    ASSERT_TRUE(recover(environment()));
    EXPECT_TRUE(model::attempts(context_)->empty());
    EXPECT_EQ(is_free("B"), *row_.nodes == 0);
    EXPECT_TRUE(is_free("D"));
  }

  void expect_each_phase_ends_once() const {
    const auto count = [&](const char* mark) {
      return std::ranges::count_if(lines_, [&](const std::string& line) { return line.starts_with(mark); });
    };
    EXPECT_EQ(count("start "), count("end "));
  }

  const PhaseRow row_ = GetParam();
};

TEST_P(EachPhase, fails) {
  prepare(fault_in(row_.call, row_.phase));
  expect_failure(play(row_.call));
  EXPECT_TRUE(!row_.ending || reported("end " + std::to_string(row_.phase) + " " + row_.ending + " 31"))
      << testing::PrintToString(lines_);
  expect_each_phase_ends_once();
}

TEST_P(EachPhase, fails_without_a_callback) {
  prepare(fault_in(row_.call, row_.phase));
  expect_failure(play(row_.call, environment(), *make_link(environment()), {}));
}

TEST_P(EachPhase, fails_by_a_scenario) {
  uses_scenario_ = true;
  prepare(fault_in(row_.call, row_.phase));
  expect_failure(play(row_.call, environment(), *make_link(environment()), {}));
}

TEST_P(EachPhase, is_delayed_by_a_scenario) {
  uses_scenario_ = true;
  prepare(delay_in(row_.call, row_.phase, kAskedDelay_ms));
  const Millis began_ms = clock_.now();
  EXPECT_EQ(play(row_.call), is_clean_up() ? Error::AccessDenied : Error::None);
  EXPECT_EQ(clock_.now() - began_ms, kAskedDelay_ms);
}

TEST_P(EachPhase, fails_on_machines) {
  prepare(fault_in(row_.call, row_.phase));
  expect_failure(play(row_.call, site(), *make_link(site()), {}));
}

TEST_P(EachPhase, is_slow) {
  prepare(delay_in(row_.call, row_.phase, kAskedDelay_ms));
  const Millis began_ms = clock_.now();
  std::map<std::string, Millis> starts_ms;
  Millis longest_ms = 0;
  at_line_ = [&](const ProgressLine& line) {
    if (static_cast<std::uint32_t>(line.phase) != row_.phase) return;
    if (line.mark == Mark::Start) starts_ms[line.object] = clock_.now();
    if (line.mark == Mark::End) longest_ms = std::max(longest_ms, clock_.now() - starts_ms.at(line.object));
  };
  EXPECT_EQ(play(row_.call), is_clean_up() ? Error::AccessDenied : Error::None);
  EXPECT_EQ(clock_.now() - began_ms, kAskedDelay_ms);
  EXPECT_EQ(longest_ms, row_.ending ? kAskedDelay_ms : 0);
  const std::map<std::string_view, std::string> nodes{{kCreate, "ABC"}, {kAdd, "ABCD"}, {kEvict, "AB"}, {kDestroy, ""}};
  EXPECT_EQ(nodes_of_cluster(), is_clean_up() ? row_.nodes : nodes.at(row_.call));
  expect_each_phase_ends_once();
}

TEST_P(EachPhase, is_slow_on_machines) {
  config_.timeouts.create_ms = config_.timeouts.grace_ms = 600'000;
  prepare(delay_in(row_.call, row_.phase, 20));
  const auto began = std::chrono::steady_clock::now();
  EXPECT_EQ(play(row_.call, site(), *make_link(site()), {}), is_clean_up() ? Error::AccessDenied : Error::None);
  EXPECT_GE(std::chrono::steady_clock::now() - began, std::chrono::milliseconds(20));
}

INSTANTIATE_TEST_SUITE_P(rows, EachPhase, testing::ValuesIn(kPhaseRows), [](const auto& row) {
  return std::string(row.param.call) + "_" + std::to_string(row.param.phase);
});

TEST_F(FaultsOfPhases, a_create_that_is_undone_gives_no_use_back) {
  ask_for(fault_in(kCreate, 203, {}, kAskedStatus, 2));
  ask_for(fault_in(kCreate, 204, {}, kAskedStatus, 1));
  EXPECT_EQ(play(kCreate, environment(), *make_link(environment()), {}), kAskedStatus);
  EXPECT_EQ(play(kCreate), kAskedStatus);
  EXPECT_TRUE(reported("end 999 B"));
  EXPECT_EQ(play(kCreate), Error::None);
  EXPECT_TRUE(reported("end 204 Cluster IP Address warning 31")) << "the calls before have not come so far";
  EXPECT_EQ(faults_left(), 0u);
}

// The faults of resources and functions that a user has added before the cluster exists.
class EarlyFaults : public FaultsOfPhases {
 protected:
  EarlyFaults() {
    for (const faults::Fault& fault : std::vector<faults::Fault>{
             {.name = "Cluster Name", .step = faults::Step::Start, .times = 1, .status = kAskedStatus},
             {.name = "App", .step = faults::Step::Start, .status = kAskedStatus},
             {.kind = faults::Kind::Function, .name = "MoveClusterGroup", .times = 2, .status = kAskedStatus}})
      EXPECT_TRUE(model::add_fault(context_, {"", "CL"}, fault));
    added_ = early();
  }
  std::vector<faults::Fault> early() { return *model::list_faults(context_, {"", "CL"}); }
  std::vector<faults::Fault> without_the_consumed_one() const { return {added_.begin() + 1, added_.end()}; }

  std::vector<faults::Fault> added_;
};

TEST_F(EarlyFaults, outlast_a_create_that_fails_in_any_phase) {
  for (const PhaseRow& row : kPhaseRows) {
    if (row.call != kCreate || row.result != to_win32(kAskedStatus)) continue;
    config_.scenario.phases = {fault_in(kCreate, row.phase)};
    EXPECT_EQ(play(kCreate), kAskedStatus) << row.phase;
    EXPECT_EQ(early(), added_) << row.phase;
  }
  config_.scenario.phases.clear();
  EXPECT_EQ(play(kCreate), Error::None);
  EXPECT_TRUE(reported("end 205 Cluster Name warning 31"));
}

TEST_F(EarlyFaults, outlast_a_callback_that_throws_in_its_last_report) {
  at_line_ = [](const ProgressLine& line) {
    if (line.phase == Phase::ClusterGroupOnline && line.mark == Mark::End) throw std::runtime_error("thrown");
  };
  EXPECT_EQ(play(kCreate), Error::InternalError);
  EXPECT_EQ(early(), added_);
}

TEST_F(EarlyFaults, stay_cleared_when_the_create_fails_afterwards) {
  config_.scenario.phases = {fault_in(kCreate, 203)};
  at_line_ = [&](const ProgressLine& line) {
    if (line.phase != Phase::CreateResourceTypes || line.mark != Mark::End) return;
    EXPECT_TRUE(model::clear_faults(context_, {*model::find_cluster(context_, "CL"), "CL"}, {added_.back().number}));
  };
  EXPECT_EQ(play(kCreate), kAskedStatus);
  added_.pop_back();
  EXPECT_EQ(early(), added_);
}

TEST_F(EarlyFaults, outlast_a_create_that_is_taken_back) {
  ASSERT_EQ(play(kCreate), Error::None);
  ASSERT_TRUE(take_back(environment(), id_));
  EXPECT_EQ(early(), without_the_consumed_one());
}

TEST_F(EarlyFaults, outlast_a_caller_that_dies_in_its_rollback) {
  ASSERT_EQ(play(kCreate), Error::None);
  ASSERT_TRUE(model::condemn(context_, id_, make_guid(clock_, random_)));
  ASSERT_TRUE(recover(environment()));
  EXPECT_TRUE(is_free("A"));
  EXPECT_EQ(early(), without_the_consumed_one());
}

TEST_F(EarlyFaults, end_with_a_cluster_that_is_destroyed) {
  ASSERT_EQ(play(kCreate), Error::None);
  ASSERT_EQ(play(kDestroy), Error::None);
  EXPECT_TRUE(early().empty());
}

TEST_F(FaultsOfPhases, a_fault_of_another_name_or_call_is_not_met) {
  ASSERT_TRUE(model::add_fault(context_, {"", "OTHER"}, fault_in(kCreate, 200)));
  ASSERT_EQ(play(kCreate), Error::None);
  ask_for(fault_in(kCreate, 105));
  ask_for(fault_in(kDestroy, 405));
  EXPECT_EQ(play(kAdd), Error::None);
  EXPECT_EQ(play(kEvict), Error::None);
}

TEST_F(FaultsOfPhases, a_node_that_cannot_be_reached_is_asked_again_and_each_try_is_a_use) {
  ask_for(fault_in(kCreate, 105, {"b"}, Error::NodeUnreachable, 2));
  EXPECT_EQ(play(kCreate), Error::None);
  EXPECT_EQ(std::ranges::count(lines_, "continue 105 B warning 5051"), 2);
  EXPECT_EQ(nodes_of_cluster(), "ABC");
  EXPECT_EQ(faults_left(), 0u);
}

TEST_F(FaultsOfPhases, a_fault_that_is_cleared_during_the_call_is_met_no_more) {
  ask_for(fault_in(kCreate, 105, {"B"}, Error::NodeUnreachable));
  at_line_ = [&](const ProgressLine& line) {
    if (line.mark == Mark::Continue) clear_all();
  };
  EXPECT_EQ(play(kCreate), Error::None);
  EXPECT_EQ(nodes_of_cluster(), "ABC");
}

TEST_F(FaultsOfPhases, a_destroy_uses_faults_up_after_the_cluster_is_condemned) {
  ASSERT_EQ(play(kCreate), Error::None);
  ask_for(fault_in(kDestroy, 405, {}, kAskedStatus, 1));
  EXPECT_EQ(play(kDestroy), kAskedStatus);
  EXPECT_TRUE(reported("end 405 A warning 31"));
  EXPECT_TRUE(reported("end 405 B"));
  EXPECT_EQ(everything().size(), 8u) << "the keys of three machines, and the number and the history of the last fault";
}

TEST_F(FaultsOfPhases, a_member_stays_down_while_a_lasting_fault_keeps_it_from_joining) {
  ask_for(fault_in(kCreate, 302, {"C"}));
  ASSERT_EQ(play(kCreate), Error::None);
  look_after(60'000);
  EXPECT_EQ(nodes_of_cluster(), "ABc");
  clear_all();
  look_after(5'000);
  EXPECT_EQ(nodes_of_cluster(), "ABC");
}

TEST_F(FaultsOfPhases, a_counted_fault_does_not_keep_a_member_from_joining) {
  ask_for(fault_in(kCreate, 302, {"C"}, kAskedStatus, 5));
  ASSERT_EQ(play(kCreate), Error::None);
  EXPECT_EQ(nodes_of_cluster(), "ABc");
  look_after(5'000);
  EXPECT_EQ(nodes_of_cluster(), "ABC");
}

TEST_F(FaultsOfPhases, a_slow_node_is_left_joining_for_the_time_that_its_faults_still_take) {
  ask_for(delay_in(kCreate, 102, 60'000, {"C"}, 1));
  ask_for(delay_in(kCreate, 302, 7'000, {"C"}));
  const Millis began_ms = clock_.now();
  ASSERT_EQ(play(kCreate), Error::None);
  EXPECT_EQ(nodes_of_cluster(), "ABc");
  EXPECT_EQ(model::read_view(context_, id_)->next_due_ms, began_ms + 67'000);
}

TEST_F(FaultsOfPhases, an_evicted_node_stays_taken_while_its_clean_up_fails) {
  ASSERT_EQ(play(kCreate), Error::None);
  ask_for(fault_in(kEvict, 405));
  ASSERT_EQ(play(kEvict), Error::EvictWithoutCleanup);
  ASSERT_TRUE(free_if_cleaned(environment(), {"C"}));
  EXPECT_FALSE(is_free("C"));
  clear_all();
  ASSERT_TRUE(free_if_cleaned(environment(), {"C"}));
  EXPECT_TRUE(is_free("C"));
}

TEST_F(FaultsOfPhases, a_core_resource_really_fails_and_is_restarted) {
  ask_for(fault_in(kCreate, 204));
  ASSERT_EQ(play(kCreate), Error::None);
  EXPECT_EQ(state_of_resource("Cluster IP Address"), ResourceState::Failed);
  EXPECT_EQ(state_of_resource("Cluster Name"), ResourceState::Offline);
  EXPECT_TRUE(reported("end 206 Cluster Group warning 31"));
  look_after(60'000);
  EXPECT_EQ(state_of_resource("Cluster Name"), ResourceState::Online);
}

TEST_F(FaultsOfPhases, the_cause_of_a_timeout_tells_of_a_slow_phase) {
  ask_for(delay_in(kCreate, 100, 60'000));
  EXPECT_EQ(play(kCreate), Error::Timeout);
  EXPECT_TRUE(is_told(Error::Timeout, "A fault delayed a phase."));
}

TEST_F(FaultsOfPhases, the_cause_names_a_fault_whose_status_has_a_meaning_of_its_own) {
  for (const Error status : {Error::Timeout, Error::ClusterNameExists, Error::NodeAlreadyMember}) {
    for (const std::uint32_t phase : {100u, 200u}) {
      ask_for(fault_in(kCreate, phase, {}, status));
      EXPECT_EQ(play(kCreate), status);
      EXPECT_TRUE(is_told(status, "injected this")) << cause::kept_for(status);
      clear_all();
    }
  }
}

TEST_F(FaultsOfPhases, nodes_that_fail_end_a_slow_phase_of_the_account) {
  ask_for(delay_in(kCreate, 106, 60'000));
  ask_for(fault_in(kCreate, 105));
  EXPECT_EQ(play(kCreate), kAskedStatus);
  EXPECT_TRUE(reported("end 106 CL warning 1235"));
}

TEST_F(FaultsOfPhases, a_callback_that_throws_in_a_slow_phase_undoes_the_create) {
  ask_for(delay_in(kCreate, 204, 60'000));
  at_line_ = [](const ProgressLine& line) {
    if (line.phase == Phase::CreateIPAddressResources) throw std::runtime_error("thrown");
  };
  EXPECT_EQ(play(kCreate), Error::InternalError);
  EXPECT_TRUE(reported("end 204 Cluster IP Address fatal 1359"));
  EXPECT_EQ(nodes_of_cluster(), "");
}

TEST_F(FaultsOfPhases, a_stored_fault_comes_before_the_scenario) {
  config_.scenario.nodes["*"] = {{.phase = 100, .status = Error::AccessDenied}};
  ask_for(fault_in(kCreate, 100, {}, kAskedStatus, 3));
  EXPECT_EQ(play(kCreate, environment(), *make_link(environment()), {}), kAskedStatus);
  EXPECT_EQ(play(kCreate, environment(), *make_link(environment()), {}), Error::AccessDenied);
}

TEST(ObjectionToPhase, says_what_can_be_met_instead) {
  EXPECT_EQ(objection_to_phase(fault_in("move", 100)),
            "\"move\" is not a setup call. The calls are create, add, evict and destroy.");
  EXPECT_EQ(objection_to_phase(fault_in(kEvict, 200)),
            "The call evict has no phase 200. Its phases are 404 EvictNode, 405 CleanupNode.");
  EXPECT_EQ(objection_to_phase(fault_in(kDestroy, 403, {"A"})),
            "Phase 403 OfflineGroup applies to the whole cluster, so its fault takes no node. The phases of a node are "
            "404 EvictNode, 405 CleanupNode.");
  EXPECT_EQ(objection_to_phase({.kind = faults::Kind::Resource, .name = "App"}), "");
}

}  // namespace
}  // namespace clus::setup
