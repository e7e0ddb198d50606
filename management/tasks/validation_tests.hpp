#pragma once
// The tests of validation.hpp. Source of their names: Microsoft, the output of Test-Cluster -List.
#include <nlohmann/json.hpp>
#include <span>

#include "tasks/validation.hpp"

namespace clus::tasks {

// What the tests look at.
struct Examined {
  std::optional<Handle> cluster;            // if it runs
  std::string cluster_name;                 // also if it is stopped; empty: the computers are in no cluster
  nlohmann::json findings;                  // of "computer validate"
  std::vector<nlohmann::json> computers{};  // "computer status" of the simulated ones that answer
  Texts silent{};                           // a sentence for each that does not
  std::optional<Texts> chosen_storage{};    // the same for each disk or pool of the request that can be tested
  Texts chosen_resources{};                 // the names of those that are clustered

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
