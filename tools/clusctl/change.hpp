#pragma once
// What the commands that change something have in common.
#include <functional>
#include <string>
#include <vector>

#include "command.hpp"

namespace clusctl {

// How a change ends that the API has begun with this result, on these groups: prints `pending` when it goes on by itself, or with
// --wait returns once it is complete, which is when `reached` says so. No other call of the API may fail between the change and
// this function, or the cause of an error is lost.
int finish_change(const Call& call, HCLUSTER cluster, DWORD result, const std::vector<std::string>& groups,
                  const std::function<bool()>& reached);

// With --wait, waits until the groups have reacted to a fault. A cluster that has no quorum has nothing to wait for.
int finish_fault(const Call& call);

// Says that something is stored, and when it takes effect.
void tell_stored();

// Returns a command for a hint, which can be pasted into a shell: `words` for the object of the call, with --wait.
std::string waiting_command(const Call& call, const std::string& words);

}  // namespace clusctl
