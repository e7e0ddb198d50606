#pragma once
// One try of this machine at a stored fence request. It takes the devices in order, until one confirms "off":
//
//   status --> Fences::begin() --> off, status --> heartbeat and lease end --> Fences::finish() --> on, if root wants
//
// "status" comes first, so that a machine which cannot reach a device does not hold up one that can. The Fencer gives
// each try a thread, because it may take minutes.
#include "node/runner/device_watch.hpp"
#include "runner/core/fences.hpp"

namespace clus::node {

// Returns whether it has failed. The reason is then in the request.
bool execute_fence(SiteLine& site, DeviceWatch& devices, const runner::Fences& fences, const model::Fence& fence);

// Switches the device of an abandoned test on, if this machine has it and finds it off.
void undo_fence_test(DeviceWatch& devices, const model::Fence& test);

// Writes the stage of a request to the log, and to the history of its role and of those that have one of the locks.
// A finished fence after a failed stop counts against its resource.
void record_fence(SiteLine& site, const model::Fence& fence, const std::vector<runner::Lock>& locks = {});

}  // namespace clus::node
