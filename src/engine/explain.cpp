#include "engine/explain.hpp"

#include <algorithm>
#include <vector>

#include "base/cause.hpp"
#include "model/state/cluster.hpp"
#include "store/folder_setting.hpp"

namespace clus::engine {
namespace {

constexpr std::size_t kMostNames = 5;

// Joins up to kMostNames names for a message, and counts the rest: "A, B, C, D, E and 3 more".
std::string listed(const std::vector<std::string>& names) {
  std::string text;
  for (std::size_t i = 0; i < std::min(names.size(), kMostNames); ++i) text += (i == 0 ? "" : ", ") + names[i];
  if (names.size() > kMostNames) text += " and " + std::to_string(names.size() - kMostNames) + " more";
  return text;
}

bool on_site(const config::Config& config) { return config.engine == config::Engine::Clusnode; }

std::string no_cluster_in(const config::Config& config) {
  return "There is no cluster in " + place_of(config) + ". Create one first" +
         (on_site(config) ? "."
                          : std::string(", or set ") + store::folder_setting.load() + " to the folder that has it.");
}

}  // namespace

std::string place_of(const config::Config& config) {
  return on_site(config) ? "the site" : "the state folder " + config.state_dir;
}

Error no_such_cluster(model::Context context, const config::Config& config, const std::string& name) {
  const auto known = model::cluster_names(context);
  if (!known) return Error::RpcServerUnavailable;
  const std::string text = known->empty() ? no_cluster_in(config)
                                          : "No cluster, node or address in " + place_of(config) + " is called " +
                                                name + ". The clusters there: " + listed(*known) + ".";
  return cause::keep(Error::RpcServerUnavailable, text);
}

Error no_local_cluster(model::Context context, const config::Config& config, const std::string& computer) {
  const auto known = model::cluster_names(context);
  if (!known) return Error::EndpointNotRegistered;
  const std::string text = known->empty() ? no_cluster_in(config)
                                          : "This computer, " + computer + ", is not a node of any cluster in " +
                                                place_of(config) + ". Name one of them: " + listed(*known) + ".";
  return cause::keep(Error::EndpointNotRegistered, text);
}

Error database_is_damaged(const config::Config& config) {
  if (on_site(config))
    return cause::keep_default(Error::DatabaseCorrupt, "A record in the state of the site is damaged.");
  return cause::keep_default(
      Error::DatabaseCorrupt,
      "The database in " + place_of(config) + " is damaged. It is left as it is; move the folder away to start over.");
}

Error cluster_is_down(const model::ClusterView& view) {
  if (!view.exists) return cause::keep(Error::RpcServerUnavailable, "The cluster has been destroyed.");
  const auto up = std::count_if(view.nodes.begin(), view.nodes.end(), [](const auto& node) { return node.runs(); });
  const char* const remedy = !view.cut_off.empty() ? " cluster heal\" ends its split."
                             : view.of_machines ? " quorum restore --force\" forces quorum with the running machines."
                                                : " quorum restore\" brings all nodes back.";
  return cause::keep(Error::RpcServerUnavailable,
                     "Cluster " + view.name + " has no quorum: " + std::to_string(up) + " of its " +
                         std::to_string(view.nodes.size()) +
                         " nodes are up, without a majority of the votes. \"clusctl --cluster " + view.name + remedy);
}

}  // namespace clus::engine
