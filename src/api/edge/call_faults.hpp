#pragma once
// Triggers the injected faults of an API call when the call first accesses its cluster, before it has any effect. These
// helpers serve calls that do not use ClusterObject::look(). Hold no lock, because a fault may delay the call.
#include "api/edge/call.hpp"
#include "base/cause.hpp"
#include "engine/engine.hpp"

namespace clus::api {

inline Status meet_faults(engine::Engine& engine, const model::ClusterView& view, std::string_view played = {}) {
  return engine.meet_faults(view, Call::take_name(), played);
}

// Triggers the current API call's faults, for a caller without a cluster view. Succeeds if the cluster is unreadable,
// because the call will report that error itself.
inline Status meet_faults(engine::Engine& engine, model::ViewCache& views, std::string_view played = {}) {
  const engine::ExportCall* const function = Call::take_name();
  const auto view = views.get(engine.model());
  if (view) return engine.meet_faults(**view, function, played);
  cause::forget();
  return {};
}

}  // namespace clus::api
