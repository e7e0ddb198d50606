#pragma once
// Calls a fence agent, which gets its options on standard input. A call takes up to two minutes. It throws a Refusal
// whose text quotes nothing of the agent's output, because all readers of the cluster see it.
#include "node/refusal.hpp"
#include "runner/permissions/fence_file.hpp"

namespace clus::node {

struct FenceAgentFailure : Refusal {
  FenceAgentFailure(const std::string& what, std::string printed) : Refusal(what), message(std::move(printed)) {}
  std::string message;  // of the agent, in one line and without the values of its options; for root only
};

// Writes the agent's message to the runner's log, if there is one. Returns what all readers may see.
std::string log_and_summarize(const Refusal& refusal);

bool is_powered_on(const runner::FenceDevice& device);

// Each returns only if a second call confirms the result.
void power_off(const runner::FenceDevice& device);
void power_on(const runner::FenceDevice& device);

}  // namespace clus::node
