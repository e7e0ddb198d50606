#pragma once
// Calls a fence agent, which gets its options on standard input. A call takes up to two minutes. It throws a Refusal
// that quotes nothing of the agent's output, because all readers of the cluster see it. The runner's log has that.
#include "runner/permissions/fence_file.hpp"

namespace clus::node {

bool is_powered_on(const runner::FenceDevice& device);

// Returns only if a second call confirms that the power is off.
void power_off(const runner::FenceDevice& device);

}  // namespace clus::node
