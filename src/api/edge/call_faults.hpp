#pragma once
// A call meets the faults of its function when it first reaches its cluster, before it has any effect. Most do so in
// ClusterObject::look(). These serve the others. The caller holds no lock, because a fault may make it wait.
#include "api/edge/call.hpp"
#include "base/cause.hpp"
#include "engine/engine.hpp"

namespace clus::api {

inline Status meet_faults(engine::Engine& engine, const model::ClusterView& view, std::string_view played = {}) {
  return engine.meet_faults(view, Call::take_name(), played);
}

// For a call that needs no view. A cluster that cannot be read has no faults: the call finds out why by itself.
inline Status meet_faults(engine::Engine& engine, model::ViewCache& views, std::string_view played = {}) {
  const engine::ExportCall* const function = Call::take_name();
  const auto view = views.get(engine.model());
  if (view) return engine.meet_faults(**view, function, played);
  cause::forget();
  return {};
}

}  // namespace clus::api
