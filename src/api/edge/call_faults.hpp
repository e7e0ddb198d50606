#pragma once
// Triggers the injected faults of an API call, before the call has any effect. Only needed by calls that do not use
// ClusterObject::look() or reach(), which do this. Callers must hold no lock, because a fault may sleep.
#include "api/edge/call.hpp"
#include "base/cause.hpp"
#include "engine/engine.hpp"

namespace clus::api {

inline Status meet_faults(engine::Engine& engine, const model::ClusterView& view, std::string_view played = {}) {
  return engine.meet_faults(view, Call::take_name(), played);
}

}  // namespace clus::api
