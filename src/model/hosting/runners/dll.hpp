#pragma once
// The in-transaction part of the runner for resource DLLs in a simulated cluster.
//
// The supervisor reads operations from the resources' rows (dll_resources.hpp). Injected faults apply first: an
// operation with a scheduled result (Pledge) is either ended by that result, or withheld from the DLL until the
// result's time.
#include <memory>
#include <string>

#include "model/hosting/runners/runner.hpp"

namespace clus::model {

// Creates the DLL runner. `simulation` is the transaction's simulated runner, the only one that may consume faults.
std::unique_ptr<Runner> make_dll_runner(Transaction& tx, const std::string& cluster_id, Runner& simulation);

// Returns the result for a resource whose DLL is not hosted: a stop or termination succeeds, and anything else fails.
failover::Report report_without_dll(const failover::Resource& resource);

}  // namespace clus::model
