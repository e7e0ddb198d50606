#pragma once
// Which stored faults a phase of a setup call meets. Pure.
#include <cstdint>
#include <string_view>

#include "base/cluster_types.hpp"
#include "faults/fault.hpp"

namespace clus::faults {

// `node` is empty in a phase of the cluster as a whole.
inline bool is_at_phase(const Fault& fault, std::string_view call, Phase phase, std::string_view node) {
  return fault.kind == Kind::Phase && fault.phase == static_cast<std::uint32_t>(phase) && fault.name == call &&
         fault.step != Step::Return && fault.is_on(node);
}

// Returns whether the fault keeps the node from being up when its creation returns.
inline bool is_at_return(const Fault& fault, std::string_view node) {
  return fault.kind == Kind::Phase && fault.step == Step::Return && fault.is_on(node);
}

}  // namespace clus::faults
