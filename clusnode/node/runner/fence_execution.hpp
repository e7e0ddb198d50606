#pragma once
// One attempt of this machine to execute a stored fence request. The devices are tried in order until one confirms
// "off":
//
//   status --> Fences::begin() --> off, status --> heartbeat and lease end --> Fences::finish() --> on, if configured
//
// "status" comes first, so that a machine that cannot reach the device does not block one that can. The Fencer runs
// each attempt in its own thread, because an attempt can take minutes.
#include "node/runner/device_watch.hpp"
#include "runner/core/fences.hpp"

namespace clus::node {

// Tries to power off the request's target machine. Returns true if the attempt failed, and then stores the reason in
// the request.
bool execute_fence(SiteLine& site, DeviceWatch& devices, const runner::Fences& fences, const model::Fence& fence);

// Powers the target of a fence test on again after the machine that ran the test was lost. Acts only if this machine
// has the tested device, and finds it off.
void undo_fence_test(DeviceWatch& devices, const model::Fence& test);

// Logs a fence request's stage, and adds it to the history of the role that caused it and of the roles affected by
// releasing `locks`. A completed fence after a failed stop also counts toward the resource's limit of fences.
void record_fence(SiteLine& site, const model::Fence& fence, const std::vector<runner::Lock>& locks = {});

}  // namespace clus::node
