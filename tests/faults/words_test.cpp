#include "faults/words.hpp"

#include <gtest/gtest.h>

namespace clus::faults {
namespace {

constexpr Error kBroken = Error::GenFailure;

struct WordsRow {
  Fault fault;
  std::string text;
};

Fault failing_on(std::vector<std::string> nodes) {
  return {.name = "App", .step = Step::Start, .nodes = std::move(nodes), .status = kBroken};
}

std::vector<std::string> numbered_nodes(std::size_t count) {
  std::vector<std::string> nodes;
  while (nodes.size() < count) nodes.push_back("N" + std::to_string(nodes.size()));
  return nodes;
}

TEST(FaultWords, sensible_faults_are_accepted_and_described) {
  const WordsRow rows[] = {
      {failing_on({}), "resource \"App\" fails with ERROR_GEN_FAILURE (31) at its start"},
      {failing_on({"N1", "N2", "N3"}),
       "resource \"App\" fails with ERROR_GEN_FAILURE (31) at its start, on N1, N2 and N3"},
      {{.name = "App", .step = Step::Stop, .nodes = {"N1"}, .times = 2, .delay_ms = 5, .status = kBroken},
       "resource \"App\" fails with ERROR_GEN_FAILURE (31) after 5 ms at its stop, on N1, 2 more times"},
      {{.name = "App", .step = Step::Terminate, .times = 1, .hangs = true},
       "resource \"App\" hangs when it is terminated, 1 more time"},
      {{.name = "App", .step = Step::Start, .delay_ms = 0}, "resource \"App\" takes 0 ms at its start"},
      {{.kind = Kind::Type, .name = "T", .step = Step::Health, .delay_ms = 3'600'000},
       "every resource of type \"T\" takes 3600000 ms at its health check"},
      {{.name = "VM", .step = Step::Migrate, .status = kBroken},
       "resource \"VM\" fails with ERROR_GEN_FAILURE (31) at its live migration"},
      {{.name = "VM", .step = Step::Lock}, "resource \"VM\" is locked"},
      {{.kind = Kind::Interface, .name = "I"}, "interface \"I\" is down"},
      {{.kind = Kind::Network, .name = "W"}, "network \"W\" is down"},
      {{.kind = Kind::Phase, .name = "create", .phase = 200, .status = kBroken},
       "phase 200 of create fails with ERROR_GEN_FAILURE (31)"},
      {{.kind = Kind::Phase, .name = "add", .phase = 302, .nodes = {"N4"}, .delay_ms = 7},
       "phase 302 of add is delayed by 7 ms, on N4"},
      {{.kind = Kind::Function, .name = "F", .times = 3, .status = Error::IoPending},
       "F fails with ERROR_IO_PENDING (997), 3 more times"},
  };
  for (const WordsRow& row : rows) {
    EXPECT_EQ(objection_to(row.fault), "") << row.text;
    EXPECT_EQ(describe(row.fault), row.text);
  }
  EXPECT_EQ(objection_to(failing_on(numbered_nodes(64))), "");
}

TEST(FaultWords, senseless_faults_are_told_why) {
  const WordsRow rows[] = {
      {{.kind = Kind{7}, .name = "X"}, "no faults of this kind"},
      {{.step = Step::Start, .status = kBroken}, "needs the name of a resource"},
      {{.name = "A\n", .step = Step::Start, .status = kBroken}, "\"A\\n\" cannot be the name"},
      {{.name = "App", .status = kBroken}, "needs a step"},
      {{.kind = Kind::Type, .name = "T", .step = Step{99}, .status = kBroken}, "needs a step"},
      {{.name = "VM", .step = Step::Migrate, .hangs = true}, "can only fail"},
      {{.name = "VM", .step = Step::Lock, .times = 1}, "locked until its fault is cleared"},
      {{.name = "App", .step = Step::Start, .phase = 200, .status = kBroken}, "Only setup calls have phases"},
      {{.name = "App", .step = Step::Start}, "other than 0"},
      {{.name = "App", .step = Step::Health, .delay_ms = 0}, "would do nothing"},
      {{.name = "App", .step = Step::Start, .status = Error::IoPending}, "ERROR_IO_PENDING is not a failure"},
      {{.name = "App", .step = Step::Start, .status = Error::Unavailable}, "RPC_S_SERVER_UNAVAILABLE"},
      {{.name = "App", .step = Step::Start, .status = kBroken, .hangs = true}, "no error code"},
      {{.name = "App", .step = Step::Start, .delay_ms = 1, .hangs = true}, "no delay"},
      {{.name = "App", .step = Step::Start, .delay_ms = 3'600'001}, "an hour"},
      {{.name = "App", .step = Step::Start, .delay_ms = -1}, "from 0"},
      {failing_on(numbered_nodes(65)), "at most 64 nodes"},
      {failing_on({""}), "cannot be the name of a node"},
      {failing_on({"N1", "n1.example.org"}), "named twice"},
      {{.kind = Kind::Network, .name = "W", .step = Step::Start}, "a network has none"},
      {{.kind = Kind::Network, .name = "W", .status = kBroken}, "no error code"},
      {{.kind = Kind::Network, .name = "W", .hangs = true}, "cannot hang"},
      {{.kind = Kind::Interface, .name = "I", .delay_ms = 0}, "no delay"},
      {{.kind = Kind::Interface, .name = "I", .times = 1}, "no count"},
      {{.kind = Kind::Interface, .name = "I", .nodes = {"N1"}}, "belongs to one node"},
      {{.kind = Kind::Phase, .name = "form", .phase = 200, .status = kBroken}, "is not a setup call"},
      {{.kind = Kind::Phase, .name = "evict", .status = kBroken}, "needs a phase"},
      {{.kind = Kind::Phase, .name = "destroy", .phase = 405, .hangs = true}, "Only resources can hang"},
      {{.kind = Kind::Phase, .name = "create", .phase = 200, .status = Error::IoPending},
       "ERROR_IO_PENDING is not a failure"},
      {{.kind = Kind::Function, .name = "F", .hangs = true}, "Only resources can hang"},
      {{.kind = Kind::Function, .name = "F", .delay_ms = 0}, "would do nothing"},
      {{.kind = Kind::Function, .name = "F", .nodes = {"N1", "n1"}, .status = kBroken}, "named twice"},
  };
  for (const WordsRow& row : rows) {
    const std::string why = objection_to(row.fault);
    EXPECT_NE(why.find(row.text), std::string::npos) << '"' << why << "\" lacks: " << row.text;
    EXPECT_TRUE(why.ends_with('.')) << why;
  }
}

TEST(FaultWords, phases_have_the_names_that_the_caller_knows) {
  const PhaseNamer names = [](std::uint32_t phase) { return phase == 200 ? "Forming" : nullptr; };
  EXPECT_EQ(describe({.kind = Kind::Phase, .name = "create", .phase = 200, .status = kBroken}, names),
            "phase Forming of create fails with ERROR_GEN_FAILURE (31)");
  EXPECT_EQ(describe({.kind = Kind::Phase, .name = "create", .phase = 201, .status = Error::Timeout}, names),
            "phase 201 of create fails with ERROR_TIMEOUT (1460)");
}

TEST(FaultWords, a_kind_of_a_later_library_is_not_guessed_at) {
  EXPECT_EQ(describe({.kind = Kind{7}, .name = "X"}), "\"X\" has a fault that requires a later version");
}

}  // namespace
}  // namespace clus::faults
