#include "tasks/validation.hpp"

#include <algorithm>

#include "base/text.hpp"
#include "model/names.hpp"
#include "tasks/parts.hpp"
#include "tasks/validation_tests.hpp"

namespace clus::tasks {
namespace {

// An ID is the name without spaces and hyphens. Windows Admin Center also passes Networking.
std::string id_of_test(std::string name) {
  std::erase_if(name, [](char each) { return each == ' ' || each == '-'; });
  return fold_case(same_folded(name, "Networking") ? "Network" : name);
}

template <class Test>
bool is_among(const Test& test, const Texts& names) {
  return std::ranges::any_of(names, [&](const std::string& each) {
    return id_of_test(each) == id_of_test(test.category) || id_of_test(each) == id_of_test(test.name);
  });
}

bool is_wanted(const ValidationTest& test, const ValidationRequest& request) {
  return (request.included.empty() || is_among(test, request.included)) && !is_among(test, request.ignored);
}

// A computer with only the leftovers of a cluster has none.
std::optional<Handle> cluster_of_any(const Texts& nodes) {
  for (const DWORD wanted : {ClusterStateRunning, ClusterStateNotRunning})
    for (const std::string& each : nodes) {
      DWORD state = 0;
      if (GetNodeClusterState(wide_name(each).c_str(), &state) != ERROR_SUCCESS || state != wanted) continue;
      if (state == ClusterStateRunning ||
          test_request({}, "computer show", {{"name", each}}).at("membership") != "Stale")
        return Handle(nullptr, CLUS_OBJECT_CLUSTER, each);
    }
  return std::nullopt;
}

Texts with_running_nodes(Texts nodes, const Handle& cluster) {
  for (const std::string& each : sorted_names(cluster.list(CLUSTER_ENUM_NODE)))
    if (std::ranges::count(nodes, model::name_key(each), model::name_key) == 0 &&
        GetClusterNodeState(cluster.open(CLUS_OBJECT_NODE, each).node()) != ClusterNodeDown)
      nodes.push_back(each);
  return nodes;
}

Examined examine(const Caller& caller, const std::optional<Handle>& cluster, const Texts& nodes) {
  Examined it{cluster, test_request(cluster ? client::name_of_cluster(cluster->cluster()) : "", "computer validate",
                                    {{"names", nodes}, {"existing", cluster.has_value()}})};
  if (!it.findings.value("administrator", true))
    caller.refuse(Leniency{"validation-rights"}, ERROR_ACCESS_DENIED,
                  "You do not have administrative privileges on the server '" + nodes.front() + "'.",
                  "Validate as an administrator of the nodes.");
  for (const std::string& name : nodes) {
    nlohmann::json status =
        test_request({}, "computer status", {{"name", name}, {"with", Texts{"system", "features"}}});
    if (!status.at("answers").get<bool>())
      it.silent.push_back("Computer " + name + " does not answer, because it is " +
                          (status.at("power") == "Off" ? "switched off." : "cut off."));
    else if (status.at("simulated").get<bool>())
      it.computers.push_back(std::move(status));
  }
  return it;
}

// Returns nothing if a test of that name or category has run, or all were ignored.
std::string why_unexamined(const std::string& name, const std::vector<TestResult>& results) {
  const auto is_meant = [&](const auto& test) { return is_among(test, {name}); };
  if (std::ranges::none_of(validation_tests(), is_meant))
    return "There is no test or category '" + printable(name) + "'.";
  std::string why;
  for (const TestResult& each : results) {
    if (!is_meant(each)) continue;
    if (each.outcome != TestOutcome::NotRun) return {};
    if (why.empty() || !each.details.empty())
      why = '\'' + name + "' was not run. " + (each.details.empty() ? "It is not simulated." : each.details.front());
  }
  return why;
}

}  // namespace

const char* name_of(TestOutcome outcome) {
  constexpr const char* kNames[] = {"Not run", "Success", "Warning", "Failure"};
  return kNames[static_cast<std::size_t>(outcome)];
}

// Some tests never run here, and a plain validation on Windows leaves some out, too.
std::string Validation::verdict() const {
  constexpr const char* kVerdicts[] = {"NotApplicable", "ClusterApproved", "ClusterConditionallyApproved",
                                       "HadFailures"};
  return std::string("HadUnselectedTests, ") + kVerdicts[static_cast<std::size_t>(outcome)];
}

std::string Validation::summary() const {
  constexpr const char* kMeanings[] = {"Nothing was validated.", "All that ran have passed.",
                                       "Review the warnings in the report.",
                                       "The configuration is not suitable for clustering."};
  return "Testing has completed for the tests you selected; " +
         std::to_string(std::ranges::count(results, TestOutcome::NotRun, &TestResult::outcome)) + " of " +
         std::to_string(results.size()) + " were not run. " + kMeanings[static_cast<std::size_t>(outcome)];
}

std::vector<TestResult> list_tests(const ValidationRequest& request) {
  std::vector<TestResult> all;
  for (const ValidationTest& each : validation_tests())
    if (is_wanted(each, request)) all.push_back({each.category, each.name, each.description});
  return all;
}

Validation validate(const Caller& caller, std::optional<Handle> cluster, const ValidationRequest& request) {
  Validation done{request.nodes};
  if (cluster && done.nodes.empty()) done.nodes = sorted_names(cluster->list(CLUSTER_ENUM_NODE));
  if (done.nodes.empty()) refuse_argument("Name the nodes or the cluster to validate.");
  if (!cluster) {
    cluster = cluster_of_any(done.nodes);
    if (cluster) done.nodes = with_running_nodes(done.nodes, *cluster);
  }
  const Examined it = examine(caller, cluster, done.nodes);

  for (const ValidationTest& test : validation_tests()) {
    if (!is_wanted(test, request)) continue;
    TestFinding finding = test.run ? test.run(it) : TestFinding{TestOutcome::NotRun, {}};
    done.outcome = std::max(done.outcome, finding.outcome);
    done.results.push_back({test.category, test.name, test.description, finding.outcome, std::move(finding.details)});
  }
  done.unexamined = it.silent;
  for (const std::string& name : request.included)
    if (std::string why = why_unexamined(name, done.results); !why.empty()) done.unexamined.push_back(std::move(why));
  if (!done.unexamined.empty() && done.outcome == TestOutcome::Success) done.outcome = TestOutcome::Warning;
  if (!it.silent.empty()) done.outcome = TestOutcome::Failure;
  return done;
}

}  // namespace clus::tasks
