#pragma once
// Faults as people ask for them and read them. Pure.
#include <cstddef>
#include <cstdint>
#include <string>

#include "faults/fault.hpp"

namespace clus::faults {

inline constexpr Millis kLongestDelay_ms = 3'600'000;
inline constexpr std::size_t kMostNodesOfAFault = 64;
inline constexpr std::uint32_t kLostReplyCode = 1726;  // RPC_S_CALL_FAILED: the connection broke after the request

// Returns why a cluster should not store the fault, in whole sentences; empty: it makes sense. Whether its names and its
// phase exist is not known here.
std::string objection_to(const Fault& fault);

// The words by which options, cluster files and the test interface name kinds and steps.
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

// Each returns an empty word, or the value 0, for what it does not know.
std::string word_of(Kind kind);
std::string word_of(Step step);
Kind kind_called(std::string_view word);
Step step_called(std::string_view word);

// Fills in what a person has left out: a resource meets its fault at the start, and a fault without an effect fails.
void fill_defaults(Fault& fault);

// Returns the name of a setup phase, or null for an unknown one.
using PhaseNamer = const char* (*)(std::uint32_t);

// Returns what the fault does, as one clause: resource "App" hangs at its start, on N1, 2 more times.
std::string describe(const Fault& fault, PhaseNamer name_of_phase = nullptr);

}  // namespace clus::faults
