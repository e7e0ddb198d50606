#pragma once
// Serves the root\cimv2 classes of simulated computers, which computer_classes.tsv defines. No cluster is needed. The
// functions keep no state, and may be called from any thread. Reading an unreachable computer throws a Failure.
//
// Property values come from clusapi's test interface, so faults injected into API functions do not affect them.
#include "cim/engine.hpp"

namespace clus::cim {

std::vector<Instance> computer_instances(const std::string& host, const ClassPtr& type);

// Returns the instance that `path` names. A remote server in `path` overrides `host`.
Instance computer_instance_at(const std::string& host, const Instance& path);

// Calls a method of Win32_Service or Win32_OperatingSystem, and returns its ReturnValue.
std::uint32_t call_computer_method(const Instance& instance, const Method& method, const Instance& input);

// Returns whether the cluster service runs on a simulated node, even on an unreachable one. False for real computers.
bool runs_simulated_service(const std::string& node);

}  // namespace clus::cim
