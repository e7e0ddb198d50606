#pragma once
// The classes of computer_classes.tsv. They translate the library's facts of a simulated computer, and need no cluster.
// Functions throw a Failure, also for a computer that is out of reach.
//
// The facts come from the test interface, so function faults do not apply. There are no Subjects here: each call
// returns complete Instances, keeps nothing, and may come from any thread.
#include "cim/engine.hpp"

namespace clus::cim {

std::vector<Instance> computer_instances(const std::string& host, const ClassPtr& type);

// Takes the host of the path, if it has one.
Instance computer_instance_at(const std::string& host, const Instance& path);

// Returns the method's ReturnValue.
std::uint32_t call_computer_method(const Instance& instance, const Method& method, const Instance& input);

// Returns whether the cluster service of a node runs, even if the node is cut off. False if it is not simulated.
bool runs_simulated_service(const std::string& node);

}  // namespace clus::cim
