#include "engine/name_resolution.hpp"

#include "base/cause.hpp"
#include "model/state/addresses/reachable_names.hpp"

namespace clus::engine {

// A cluster that cannot be read does not keep the others from answering.
Result<std::string> resolve_name(Engine& engine, const std::string& name) {
  auto found = engine.find(name);
  if (found.error() != Error::RpcServerUnavailable || engine.played_computers().is_direct()) return found;
  std::string why(cause::kept_for(found.error()));
  const auto clusters = model::list_clusters(engine.model());
  if (!clusters) return clusters.error();
  for (const std::string& id : *clusters) {
    auto role = model::find_role_name(engine.model(), id, name);
    if (!role || role->resource.empty() || !engine.look(*engine.views(id))) continue;
    role = model::find_role_name(engine.model(), id, name);  // now that due changes are applied
    if (!role || role->resource.empty()) continue;
    if (role->is_online) {
      cause::forget();
      return id;
    }
    why = "The name " + name + " belongs to resource \"" + role->resource + "\", which is not online.";
  }
  return cause::keep(found.error(), why);
}

Status check_name_is_online(Engine& engine, const model::ClusterView& view, const std::string& name) {
  if (name.empty() || !view.complete || view.find(name) != nullptr || engine.played_computers().is_direct()) return {};
  const auto why = model::why_unreachable(engine.model(), view.id, view.name, name);
  if (!why) return why.error() == Error::DatabaseCorrupt ? Error::None : why.error();
  if (why->empty()) return {};
  return engine.config().strict_mode().refuse({Leniency{"offline-name"}, Error::RpcServerUnavailable, "OpenCluster",
                                               *why, "Open the cluster by the name of a node."});
}

}  // namespace clus::engine
