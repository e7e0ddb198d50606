#pragma once
// The conditions that restrict a fault of a function to some of its calls. Pure.
//
// They stand as text in Fault::id, which a function does not need. Released libraries keep that member when they rewrite
// the faults of a cluster, and would drop a new one.
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "faults/fault.hpp"

namespace clus::faults {

// An empty member allows every call. Fault::nodes is a condition, too.
struct Conditions {
  std::string program{};   // file name of the executable
  std::string object{};    // name or id
  std::uint32_t code = 0;  // a control code
  std::uint32_t nth = 0;   // the matching call that triggers the fault first, counted from now
  bool is_exact = false;   // the later forms of the function do not match

  bool operator==(const Conditions&) const = default;
};

Conditions conditions_of(const Fault& fault);
void set_conditions(Fault& fault, const Conditions& conditions);

// Returns whether it is a fault of a function that not every call of that function triggers.
bool is_conditional(const Fault& fault);

// One call of an exported function, as conditions see it.
struct FunctionCall {
  std::string function{};
  std::vector<std::string> programs{};  // the names of the executable
  std::string node{};                   // on which it runs
  std::vector<std::string> objects{};   // names and ids in its arguments
  std::optional<std::uint32_t> code{};
};

// Returns whether the call meets all conditions of the fault but `nth`.
bool matches(const Fault& fault, const FunctionCall& call);

// Returns the name without a suffix such as Ex or Ex2, which the forms of one function share.
std::string_view family_of(std::string_view function);

// The one rule by which faults and lists of calls match names: a name includes the forms that add suffixes to it.
bool includes_function(std::string_view name, std::string_view called);

// Returns a sentence that says why the call narrowly misses the fault; empty: it matches, or is unrelated.
std::string near_miss(const Fault& fault, const FunctionCall& call);

// Returns what exports.def says of the function. For a control function that is false, because its code decides.
bool changes_cluster(std::string_view function);

// Returns whether the call only opens, reads or watches.
bool only_reads(const FunctionCall& call);

// The functions of Windows that stand for a program's commands to a simulated computer: a shutdown or reboot, and the
// start and the stop of its cluster service.
inline constexpr char kShutdownFunction[] = "InitiateShutdown", kStartFunction[] = "StartService",
                      kStopFunction[] = "ControlService";
// No program calls this one. It stands for the start of a node's computer in a reboot.
inline constexpr char kBootFunction[] = "Boot";
inline constexpr std::string_view kSystemFunctions[] = {kShutdownFunction, kStartFunction, kStopFunction,
                                                        kBootFunction};

}  // namespace clus::faults
