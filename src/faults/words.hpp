#pragma once
// Faults as people ask for them and read them. Pure.
#include <cstddef>
#include <cstdint>
#include <string>

#include "faults/fault.hpp"

namespace clus::faults {

inline constexpr Millis kLongestDelay_ms = 3'600'000;
inline constexpr std::size_t kMostNodesOfAFault = 64;

// Returns why a cluster should not store the fault, in whole sentences; empty: it makes sense. Whether its names and its
// phase exist is not known here.
std::string objection_to(const Fault& fault);

// The names of numbers, for a caller that knows them. Each function may be null, and returns null for an unknown number.
struct NumberNames {
  const char* (*of_error)(std::uint32_t) = nullptr;
  const char* (*of_phase)(std::uint32_t) = nullptr;
};

// Returns what the fault does, as one clause: resource "App" fails with 31 at its start, on N1, 2 more times.
std::string describe(const Fault& fault, const NumberNames& names = {});

}  // namespace clus::faults
