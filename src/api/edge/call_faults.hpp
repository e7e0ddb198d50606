#pragma once
// Triggers the injected faults of an API call, before the call has any effect. Only needed by calls that do not use
// ClusterObject::look(), which does this itself. Callers must hold no lock, because a fault may sleep.
#include "api/edge/call.hpp"
#include "base/cause.hpp"
#include "engine/engine.hpp"

namespace clus::api {

inline Status meet_faults(engine::Engine& engine, const model::ClusterView& view, std::string_view played = {}) {
  return engine.meet_faults(view, Call::take_name(), played);
}

// Reads the cluster's state, and triggers the faults injected into the current API call. Succeeds if the cluster is
// unreadable, because the API call will report that error itself.
inline Status meet_faults(engine::Engine& engine, model::ViewCache& views, std::string_view played = {}) {
  const engine::ExportCall* const function = Call::take_name();
  const auto view = views.get(engine.model());
  if (view) return engine.meet_faults(**view, function, played);
  cause::forget();
  return {};
}

}  // namespace clus::api
