#pragma once
// Validates computers or a cluster, as Test-Cluster does. It changes nothing.
//
// It knows Microsoft's tests by name, and runs those that the facts of a simulated computer can answer. It never
// approves what it has not examined: a test or a category that was asked for and could not run is a warning, and a
// computer that does not answer is a failure whatever was selected.
#include "tasks/task.hpp"

namespace clus::tasks {

struct ValidationRequest {
  Texts nodes{};                // none: those of the cluster
  Texts included{}, ignored{};  // tests or categories, by name or ID; nothing included: all
  Texts disks{}, pools{};       // for the storage tests, by resource name, signature, GUID or pool name; none: all
  bool includes_used_storage = false;  // even if a role has one of those online
};

enum class TestOutcome { NotRun, Success, Warning, Failure };
const char* name_of(TestOutcome outcome);

struct TestResult {
  std::string category, name, description;
  TestOutcome outcome = TestOutcome::NotRun;
  Texts details{};
};

struct Validation {
  Texts nodes;
  std::vector<TestResult> results{};
  Texts unexamined{};  // sentences about what was asked for in vain
  TestOutcome outcome = TestOutcome::NotRun;

  std::string verdict() const;  // in the words of Windows, such as "HadUnselectedTests, ClusterApproved"
  std::string summary() const;
};

// Returns the selected tests without running them.
std::vector<TestResult> list_tests(const ValidationRequest& request);

// It first refuses the names that CreateCluster refuses.
// Without a cluster it takes that of the first node that has one, and adds its running nodes.
Validation validate(const Caller& caller, std::optional<Handle> cluster, const ValidationRequest& request);

}  // namespace clus::tasks
