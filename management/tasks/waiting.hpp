#pragma once
// How the tasks and all front ends wait for the end of a change. A goal is a CLUSAPI_GOAL_* of clusapi/outcome.h, and an
// object is a group, a resource or a node. Microsoft's DLL tells no outcomes, so there the object's state has to do.
//
// Waiting polls on the caller's thread, because a simulated cluster applies what is due when somebody looks. It raises
// Error::Kind::Cancelled if the caller asks for that. The front end decides what a timeout or a failed outcome means.
#include <chrono>

#include "clusapi/outcome.h"
#include "tasks/task.hpp"

namespace clus::tasks {

using WaitLimit = std::optional<std::chrono::milliseconds>;  // 0 looks once

// Returns false at the limit.
bool wait_until(const Caller& caller, const std::function<bool()>& is_done, WaitLimit limit = {});

// Returns how far it has come: success, ERROR_IO_PENDING, or why it never will.
Error outcome_of(const Handle& object, DWORD goal);
// Raises the reason if it never will.
bool has_reached(const Handle& object, DWORD goal);
// Returns whether something of the group is pending, or has failed and is about to be restarted or moved.
bool is_on_its_way(const Handle& group);

// Both return the outcome, which is ERROR_IO_PENDING at the limit. The second also waits until nothing of a group or
// resource is pending: a resource can be online while one of several providers, of which it needs any, still starts.
Error await_outcome(const Caller& caller, const Handle& object, DWORD goal, WaitLimit limit = {});
Error await_rest(const Caller& caller, const Handle& object, DWORD goal, WaitLimit limit = {});

// Returns a warning, with the reason of the last move, if a group has settled on another node than the one that was
// asked for. Empty: the group is on that node, is still on its way, or cannot be read.
std::string warning_of_other_owner(const Handle& group, const std::string& node);

}  // namespace clus::tasks
