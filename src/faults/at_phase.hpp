#pragma once
// Predicates that select the injected faults for a phase of a setup call, such as CreateCluster or AddClusterNode.
#include <cstdint>
#include <string_view>

#include "base/cluster_types.hpp"
#include "faults/fault.hpp"

namespace clus::faults {

// Returns whether the fault applies to this phase of `call` on `node`. `node` is empty for a cluster-wide phase.
inline bool is_at_phase(const Fault& fault, std::string_view call, Phase phase, std::string_view node) {
  return fault.kind == Kind::Phase && fault.phase == static_cast<std::uint32_t>(phase) && fault.name == call &&
         fault.step != Step::Return && fault.is_on(node);
}

// Returns whether the fault delays the node's start until after CreateCluster has returned.
inline bool is_at_return(const Fault& fault, std::string_view node) {
  return fault.kind == Kind::Phase && fault.step == Step::Return && fault.is_on(node);
}

}  // namespace clus::faults
