#pragma once
// Adds, lists and clears the injected faults that are stored with a cluster and affect all programs. See
// docs/guides/fault-injection.md.
//
// `cluster` is a name as for OpenCluster; an empty name means the local cluster. The cluster need not exist yet, except
// for lock, storage path and network faults.
#include <memory>
#include <string>
#include <vector>

#include "engine/engine.hpp"
#include "model/faults/faults.hpp"

namespace clus::engine {

// Stores a fault, and returns its number. Fails with InvalidParameter if the fault is invalid.
Result<std::uint32_t> add_fault(Engine& engine, const std::string& cluster, const faults::Fault& fault);

// List or clear a cluster's faults. Both also accept the name of a cluster that does not exist yet, and then apply to
// the faults stored for its creation.
Result<std::vector<faults::Fault>> list_faults(Engine& engine, const std::string& cluster);
Status clear_faults(Engine& engine, const std::string& cluster, const std::vector<std::uint32_t>& numbers);

// Completes the pending start or stop of a simulated resource with `status`. The cluster must exist.
Status release_operation(Engine& engine, const std::string& cluster, const std::string& resource, Error status);

// These overloads open the state folder of `environment` for just this call.
Result<std::uint32_t> add_fault(const config::Environment& environment, const std::string& cluster,
                                const faults::Fault& fault);
Result<std::vector<faults::Fault>> list_faults(const config::Environment& environment, const std::string& cluster);
Status clear_faults(const config::Environment& environment, const std::string& cluster,
                    const std::vector<std::uint32_t>& numbers);

}  // namespace clus::engine
