// What the callback of CreateCluster and AddClusterNode is told, in success and for a failure in each phase.
#include <algorithm>
#include <stdexcept>
#include <tuple>

#include "../cluster_fixture.hpp"

namespace clus::test {
namespace {

struct SetupStep {
  DWORD phase, percent;
};

// As the logs of real clusters have them: for one node and one address, and for a node that is added.
constexpr SetupStep kStepsOfCreate[] = {{1, 6},    {100, 12}, {106, 18}, {108, 25}, {102, 31}, {103, 37},
                                        {104, 43}, {105, 50}, {200, 56}, {201, 62}, {202, 68}, {203, 75},
                                        {204, 81}, {205, 87}, {109, 93}, {206, 100}};
constexpr SetupStep kStepsOfAdd[] = {{100, 12}, {300, 25}, {301, 37}, {102, 50},
                                     {103, 62}, {104, 75}, {105, 87}, {302, 100}};

constexpr DWORD kFatalReport = ClusterSetupPhaseFatal, kCleanupPhase = ClusterSetupPhaseFailureCleanup;

class SetupProgress : public ClusterTest {
 protected:
  Cluster create_with(const std::vector<std::string>& nodes) {
    Request request("C1", nodes, {{"10.0.0.10", 24}});
    return create(request, &recorder_);
  }

  template <std::size_t N>
  void expect_steps(const SetupStep (&steps)[N]) const {
    ASSERT_EQ(recorder_.lines.size(), 2 * N);
    for (std::size_t i = 0; i < 2 * N; ++i) {
      const Line& line = recorder_.lines[i];
      EXPECT_EQ(std::tuple(line.phase, line.percent, line.status),
                std::tuple(steps[i / 2].phase, steps[i / 2].percent, kSuccess));
    }
    expect_frames(recorder_.lines);
  }

  // A warning explains, the phase ends as fatal, and the clean-up is the last to end. Returns the explanation.
  std::string expect_failure(DWORD phase, DWORD status) const {
    const auto& lines = recorder_.lines;
    expect_frames(lines);
    const auto end = std::find_if(lines.begin(), lines.end(), [&](const Line& line) {
      return line.phase == phase && line.severity == kFatalReport;
    });
    if (end == lines.end()) {
      ADD_FAILURE() << "phase " << phase << " does not fail";
      return {};
    }
    const Line& warning = *(end - 1);
    EXPECT_EQ(std::tuple(end->type, end->status), std::tuple(DWORD{ClusterSetupPhaseEnd}, status));
    EXPECT_EQ(std::tuple(warning.phase, warning.type, warning.severity, warning.percent, warning.status),
              std::tuple(phase, DWORD{ClusterSetupPhaseReport}, DWORD{ClusterSetupPhaseWarning}, end->percent, status));
    EXPECT_TRUE(warning.object.ends_with('.')) << warning;
    EXPECT_EQ(lines.back().phase, kCleanupPhase);
    return warning.object;
  }

  Recorder recorder_;
};

TEST_F(SetupProgress, of_a_create_has_one_percent_for_start_and_end_of_each_phase) {
  ASSERT_NE(create_with({"N1"}), nullptr);
  expect_steps(kStepsOfCreate);
}

TEST_F(SetupProgress, of_an_add_has_one_percent_for_start_and_end_of_each_phase) {
  ASSERT_NE(add(create("C1", {"N1"}), "N2", &recorder_), nullptr);
  expect_steps(kStepsOfAdd);
}

TEST_F(SetupProgress, of_a_distributed_name_has_no_phase_of_addresses) {
  Request request("C1", {"N1"});
  request.config.managementPointResType = CLUSTER_MGMT_POINT_RESTYPE_DNN;
  ASSERT_NE(create(request, &recorder_), nullptr);
  EXPECT_TRUE(recorder_.of(ClusterSetupPhaseCreateIPAddressResources).empty());
  EXPECT_EQ(recorder_.end_of(ClusterSetupPhaseCreateNetworkName).object, "Cluster Name");
  EXPECT_EQ(recorder_.lines.back().percent, 100U);
}

TEST_F(SetupProgress, explains_a_name_that_is_taken) {
  const Cluster first = create("C1", {"M1"});
  ASSERT_EQ(create_with({"N1"}), nullptr);
  const std::string why = expect_failure(ClusterSetupPhaseInitialize, ERROR_CLUSTER_CANT_CREATE_DUP_CLUSTER_NAME);
  EXPECT_NE(why.find("C1 already exists"), std::string::npos) << why;
}

TEST_F(SetupProgress, explains_a_node_of_another_cluster_and_leaves_it_alone) {
  const Cluster other = create("C2", {"M1"});
  ASSERT_EQ(add(create("C1", {"N1"}), "M1", &recorder_), nullptr);
  const std::string why = expect_failure(ClusterSetupPhaseValidateNodeState, ERROR_CLUSTER_NODE_ALREADY_MEMBER);
  EXPECT_NE(why.find("M1 belongs to cluster C2"), std::string::npos) << why;
  EXPECT_EQ(state_of(other, "M1"), ClusterNodeUp);
}

// No fault of a node reaches the phases of the cluster, but a callback that throws does.
#if CLUS_CALLBACK_MAY_THROW
TEST_F(SetupProgress, closes_every_phase_and_cleans_up_wherever_a_create_is_broken_off) {
  for (const SetupStep& step : kStepsOfCreate) {
    SCOPED_TRACE(step.phase);
    recorder_ = {};
    recorder_.then = [&](const Line& line) -> BOOL {
      if (line.phase == step.phase && line.type == ClusterSetupPhaseStart) throw std::runtime_error("broken off");
      return TRUE;
    };
    ASSERT_EQ(create_with({"N1"}), nullptr);
    expect_frames(recorder_.lines);
    EXPECT_EQ(recorder_.lines.back().phase, kCleanupPhase);
    expect_nothing_left("C1", {"N1"});
  }
}
#endif

struct NodeFault {
  const char *name, *entry;
  DWORD status;
};
constexpr NodeFault kNodeFaults[] = {{"fails", R"("status": 1066)", 1066},
                                     {"is_silent", R"("unreachable": true)", ERROR_CLUSTER_NODE_UNREACHABLE}};

// N2 has the fault in one of the phases of a node.
class FailingPhase : public SetupProgress, public testing::WithParamInterface<std::tuple<SetupStep, NodeFault>> {
 protected:
  FailingPhase() {
    configure(R"({"timeouts": {"retries": 0}, "scenario": {"nodes": {"N2": {"phase": )" + std::to_string(step_.phase) +
              ", " + fault_.entry + "}}}}");
  }
  const SetupStep step_ = std::get<0>(GetParam());
  const NodeFault fault_ = std::get<1>(GetParam());
};

TEST_P(FailingPhase, of_an_add_is_explained_and_fatal_at_its_own_percent) {
  ASSERT_EQ(add(create("C1", {"N1"}), "N2", &recorder_), nullptr);
  EXPECT_NE(expect_failure(step_.phase, fault_.status).find("N2"), std::string::npos);
  EXPECT_EQ(recorder_.end_of(step_.phase).percent, step_.percent);
  EXPECT_EQ(recorder_.end_of(kCleanupPhase).percent, step_.percent);
}

// The node that forms a cluster has none of the phases from 300 on.
TEST_P(FailingPhase, of_a_create_is_explained_and_fatal_and_so_is_the_forming) {
  const bool is_formed = step_.phase >= ClusterSetupPhaseGettingCurrentMembership;
  ASSERT_EQ(is_formed ? create_with({"N1", "N2"}) : create_with({"N2"}), nullptr);
  EXPECT_NE(expect_failure(step_.phase, fault_.status).find("N2"), std::string::npos);
  if (is_formed) return;
  expect_failure(ClusterSetupPhaseFormingCluster, fault_.status);
  EXPECT_EQ(recorder_.end_of(ClusterSetupPhaseFormingCluster).percent, 56U);
  EXPECT_EQ(recorder_.end_of(step_.phase).percent, recorder_.of(step_.phase).front().percent);
}

INSTANTIATE_TEST_SUITE_P(all, FailingPhase,
                         testing::Combine(testing::ValuesIn(kStepsOfAdd), testing::ValuesIn(kNodeFaults)),
                         [](const auto& row) {
                           return std::to_string(std::get<0>(row.param).phase) + "_" + std::get<1>(row.param).name;
                         });

}  // namespace
}  // namespace clus::test
