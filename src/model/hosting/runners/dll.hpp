#pragma once
// The runner of resources that a resource DLL runs in a state folder, as a transaction sees it.
//
// Orders wait in their rows for the supervisor, see dll_resources.hpp. They meet the faults of a simulated resource
// first. An order with a pledge is not for the DLL: the pledge either ends it, or holds it back until its time.
#include <memory>
#include <string>

#include "model/hosting/runners/runner.hpp"

namespace clus::model {

// `simulation` is the runner of that transaction, which alone may use up faults.
std::unique_ptr<Runner> make_dll_runner(Transaction& tx, const std::string& cluster_id, Runner& simulation);

// Returns what becomes of a resource while nobody hosts its DLL. Nothing starts, and nothing runs that could fail to stop.
failover::Report report_without_dll(const failover::Resource& resource);

}  // namespace clus::model
