#pragma once
// Decides, within the transaction, what happens to an operation on a DLL resource in a simulated cluster.
//
// Injected faults apply first: they fail or delay the operation with a scheduled result (Pledge). Unless it fails, the
// DLL's supervisor process reads the operation from the resource's row (dll_resources.hpp), and executes it.
#include <memory>
#include <string>

#include "model/hosting/runners/runner.hpp"

namespace clus::model {

// Creates the executor for DLL resources. It applies injected faults through `simulation`, so that each fault is
// counted only once.
std::unique_ptr<Runner> make_dll_runner(Transaction& tx, const std::string& cluster_id, Runner& simulation);

// Returns the result for a resource whose DLL is not hosted: a stop or termination succeeds, and anything else fails.
failover::Report report_without_dll(const failover::Resource& resource);

}  // namespace clus::model
