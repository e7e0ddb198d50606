#pragma once
// Validates the faults that users ask to inject, fills in their defaults, and describes them in English.
#include <cstddef>
#include <cstdint>
#include <string>

#include "faults/fault.hpp"

namespace clus::faults {

inline constexpr Millis kLongestDelay_ms = 3'600'000;
inline constexpr std::size_t kMostNodesOfAFault = 64;
inline constexpr std::uint32_t kLostReplyCode = 1726;  // RPC_S_CALL_FAILED, the default error of an injected lost reply

// Returns an error message if the fault's options are invalid or contradict each other, otherwise an empty string. Does
// not check that the named objects or the phase exist.
std::string objection_to(const Fault& fault);

// Maps a fault's Kind or Step to its keyword in clusctl options, cluster files and the test interface.
template <class Value>
struct Word {
  Value value;
  const char* word;
};
inline constexpr Word<Kind> kKindWords[] = {{Kind::Resource, "resource"},   {Kind::Type, "type"},
                                            {Kind::Interface, "interface"}, {Kind::Network, "network"},
                                            {Kind::Phase, "call"},          {Kind::Function, "function"}};
inline constexpr Word<Step> kStepWords[] = {
    {Step::Start, "start"},   {Step::Stop, "stop"},       {Step::Terminate, "terminate"},
    {Step::Health, "health"}, {Step::Migrate, "migrate"}, {Step::Lock, "lock"},
    {Step::Create, "create"}, {Step::Path, "path"},       {Step::Return, "return"}};

// Convert between a fault's Kind or Step and its keyword, such as "resource" or "start". Unknown input yields an empty
// string, or the value 0.
std::string word_of(Kind kind);
std::string word_of(Step step);
Kind kind_called(std::string_view word);
Step step_called(std::string_view word);

// Fills in the options that the user omitted from an injected fault. For example, a resource fault applies to the
// resource's start by default, and a start fault with no error, hang or delay gets a generic error.
void fill_defaults(Fault& fault);

// A function that returns the name of a CLUSTER_SETUP_PHASE, or null for an unknown one.
using PhaseNamer = const char* (*)(std::uint32_t);

// Describes the fault in one clause, such as: resource "App" hangs at its start, on N1, 2 more times.
std::string describe(const Fault& fault, PhaseNamer name_of_phase = nullptr);

}  // namespace clus::faults
