#pragma once
// The individual tests of cluster validation. Their names come from the output of Microsoft's Test-Cluster -List.
#include <nlohmann/json.hpp>
#include <span>

#include "tasks/validation.hpp"

namespace clus::tasks {

// The facts about computers and their cluster that the validation tests examine.
struct Examined {
  std::optional<Handle> cluster;            // unset if there is no cluster, or the cluster has no quorum
  std::string cluster_name;                 // empty if the computers belong to no cluster
  nlohmann::json findings;                  // the library's own checks: the reply to "computer validate"
  std::vector<nlohmann::json> computers{};  // the "computer status" reply of each reachable simulated computer
  Texts silent{};                           // a message for each computer that does not answer
  std::optional<Texts> chosen_storage{};    // if disks or pools were requested, a message for each testable one
  Texts chosen_resources{};                 // the resource names of the requested disks and pools that are clustered

  bool is_stopped() const { return !cluster && !cluster_name.empty(); }
};

struct TestFinding {
  TestOutcome outcome;
  Texts details;
};

struct ValidationTest {
  const char *category, *name;
  const char* description = "Is not simulated, and does not run.";
  TestFinding (*run)(const Examined&) = nullptr;
};

std::span<const ValidationTest> validation_tests();

}  // namespace clus::tasks
