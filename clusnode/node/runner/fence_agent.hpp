#pragma once
// Runs fence agents, which get their options on standard input. Each action may take two minutes. A failure throws a
// Refusal whose text never quotes the agent's output, because all readers of the cluster can see that text.
#include "node/refusal.hpp"
#include "runner/permissions/fence_file.hpp"

namespace clus::node {

struct FenceAgentFailure : Refusal {
  FenceAgentFailure(const std::string& what, std::string printed) : Refusal(what), message(std::move(printed)) {}
  std::string message;  // the agent's output in one line, with option values masked; for root only
};

// Logs the fence agent's output, if the error has any. Returns an error text that is safe to show to all users.
std::string log_and_summarize(const Refusal& refusal);

bool is_powered_on(const runner::FenceDevice& device);

// Switches the power off or on. Both functions throw unless a "status" action then confirms the new state.
void power_off(const runner::FenceDevice& device);
void power_on(const runner::FenceDevice& device);

}  // namespace clus::node
