#pragma once
// Validates computers or a cluster, as Test-Cluster does, without changing anything.
//
// Only some of Microsoft's tests are simulated; the others are listed, but do not run. A requested test or category
// that cannot run gives a warning. A computer that does not answer fails the validation.
#include "tasks/task.hpp"

namespace clus::tasks {

struct ValidationRequest {
  Texts nodes{};                // the computers to validate; empty means all nodes of the cluster
  Texts included{}, ignored{};  // names or IDs of tests or categories; an empty `included` means all tests
  Texts disks{}, pools{};       // the storage to test, by resource name, signature, GUID or pool name; empty means all
  bool includes_used_storage = false;  // also test a named disk or pool that is online in a role (-Force)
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
  Texts unexamined{};  // a message for each requested computer, test, disk or pool that could not be examined
  TestOutcome outcome = TestOutcome::NotRun;

  std::string verdict() const;  // the result as Test-Cluster words it: "HadUnselectedTests, ClusterApproved"
  std::string summary() const;
};

// Returns the selected tests without running them.
std::vector<TestResult> list_tests(const ValidationRequest& request);

// Runs the selected tests. Throws for node names that CreateCluster would refuse. If `cluster` is unset and a requested
// computer belongs to a cluster, validates that cluster, including its other running nodes.
Validation validate(std::optional<Handle> cluster, const ValidationRequest& request);

}  // namespace clus::tasks
