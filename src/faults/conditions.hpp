#pragma once
// Conditions that restrict a fault injected into an API function to certain calls, such as those of one program.
//
// The conditions are encoded as text in Fault::id, which such faults do not otherwise use.
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "faults/fault.hpp"

namespace clus::faults {

// Restricts which calls trigger a fault that was injected into an API function. An unset member matches every call.
struct Conditions {
  std::string program{};   // file name of the calling executable
  std::string object{};    // name or ID of an object that the call must refer to
  std::uint32_t code = 0;  // control code that the call must pass
  std::uint32_t nth = 0;   // if set, the fault first triggers at the nth matching call from now
  bool is_exact = false;   // if set, variants of the function, such as its Ex form, do not match

  bool operator==(const Conditions&) const = default;
};

Conditions conditions_of(const Fault& fault);
void set_conditions(Fault& fault, const Conditions& conditions);

// Returns whether the fault targets an API function, but only some of its calls, such as those of one node or program.
bool is_conditional(const Fault& fault);

// Describes one call of an API function, for matching it against injected faults.
struct FunctionCall {
  std::string function{};
  std::vector<std::string> programs{};  // the names under which the calling executable is known
  std::string node{};                   // the node on which the caller runs
  std::vector<std::string> objects{};   // names and IDs of the objects in the call's arguments
  std::optional<std::uint32_t> code{};
};

// Returns whether the fault targets the called function, and the call satisfies all its conditions except `nth`.
bool matches(const Fault& fault, const FunctionCall& call);

// Returns the base name that all variants of an API function share, by removing suffixes such as Ex or Ex2.
std::string_view family_of(std::string_view function);

// Returns whether `called` is the API function `name`, or a variant that adds a suffix to it, such as Ex.
bool includes_function(std::string_view name, std::string_view called);

// Returns a sentence that explains why a call of the fault's function, or of a variant, did not trigger the fault.
// Returns an empty string if the call meets all conditions, including `nth`, or is of an unrelated function.
std::string near_miss(const Fault& fault, const FunctionCall& call);

// Returns whether an API function modifies the cluster, as marked in exports.def. Returns false for functions such as
// ClusterControl, where that depends on the control code.
bool changes_cluster(std::string_view function);

// Returns whether a control code modifies the cluster.
bool code_modifies(std::uint32_t code);

// Returns whether the call changes nothing, by its control code or else by its function.
bool only_reads(const FunctionCall& call);

// The Win32 function names under which tests inject faults into a simulated computer's shutdown or reboot, and into the
// start and stop of its cluster service.
inline constexpr char kShutdownFunction[] = "InitiateShutdown", kStartFunction[] = "StartService",
                      kStopFunction[] = "ControlService";
// A pseudo-function, for injecting faults into the boot of a node's computer during a reboot.
inline constexpr char kBootFunction[] = "Boot";
inline constexpr std::string_view kSystemFunctions[] = {kShutdownFunction, kStartFunction, kStopFunction,
                                                        kBootFunction};

}  // namespace clus::faults
