#include "clusters.hpp"

#include <algorithm>

#include "base/cause.hpp"
#include "engine/engine.hpp"
#include "failure.hpp"
#include "model/cluster/view.hpp"
#include "model/describe.hpp"
#include "model/enumerate.hpp"
#include "model/state/cluster.hpp"
#include "model/state/objects/status.hpp"
#include "records.hpp"
#include "states.hpp"

namespace clusctl {
namespace {

std::shared_ptr<clus::engine::Engine> open_engine() {
  auto engine = clus::engine::Engine::open(clus::config::system_environment());
  return engine ? *engine : nullptr;
}

// With the cause that the layers have told.
[[noreturn]] void fail(clus::Error error) {
  clus::cause::end_call(error);
  const std::string cause(clus::cause::of_last_failure());
  throw failure_for(clus::to_win32(error), cause.empty() ? nullptr : cause.c_str());
}

template <class State, class Stored>
std::string name_of(Stored state) {  // both have the numbers of the SDK
  return state_name(static_cast<State>(static_cast<std::uint32_t>(state)));
}

Json describe(const clus::model::NodeView& node) {
  return {{"name", node.name},
          {"id", std::to_string(node.number)},
          {"state", name_of<CLUSTER_NODE_STATE>(node.state)},
          {"vote", node.vote}};
}

Json describe(const clus::model::Described& group) {
  return {{"name", group.name},
          {"id", group.id},
          {"state", name_of<CLUSTER_GROUP_STATE>(group.state)},
          {"owner", group.owner}};
}

Json describe(const clus::model::Described& resource, const clus::model::ResourceStatus& status) {
  return {{"name", resource.name},   {"id", resource.id},     {"state", name_of<CLUSTER_RESOURCE_STATE>(status.state)},
          {"group", resource.group}, {"owner", status.owner}, {"real", resource.is_real}};
}

// What cannot be read is left out: this is shown where nothing else can be.
class Stored {
 public:
  Stored(clus::model::Context context, std::string id) : context_(context), id_(std::move(id)) {}

  Json groups() const {
    Json all = Json::array();
    const auto groups = clus::model::describe_groups(context_, id_, {});
    if (groups) {
      for (const auto& each : *groups) all.push_back(describe(each));
    }
    return all;
  }

  Json resources() const {
    Json all = Json::array();
    const auto resources = clus::model::describe_resources(context_, id_, {});
    if (!resources) return all;
    for (const auto& each : *resources) {
      const auto status = clus::model::resource_status(context_, id_, each.id);
      if (status) all.push_back(describe(each, *status));
    }
    return all;
  }

  Json named(std::uint32_t type) const {
    Json all = Json::array();
    const auto listed = clus::model::list_cluster(context_, id_, type);
    if (listed) {
      for (const auto& each : *listed) all.push_back({{"name", each.name}, {"id", each.id}});
    }
    return all;
  }

 private:
  const clus::model::Context context_;
  const std::string id_;
};

}  // namespace

bool uses_site() {
  clus::config::Problem problem;
  const auto config = clus::config::load(clus::config::system_environment(), problem);
  return config && config->engine == clus::config::Engine::Clusnode;
}

std::vector<KnownCluster> read_clusters() {
  std::vector<KnownCluster> known;
  const auto engine = clus::engine::Engine::open(clus::config::system_environment());
  if (!engine) fail(engine.error());
  const auto ids = clus::model::list_clusters((*engine)->model());
  if (!ids) fail(ids.error());
  for (const auto& id : *ids) {
    const auto view = clus::model::read_view((*engine)->model(), id);
    if (view.error() == clus::Error::Unavailable) fail(view.error());
    if (!view || !view->exists) continue;
    const auto up = std::count_if(view->nodes.begin(), view->nodes.end(),
                                  [](const auto& node) { return node.state == clus::NodeState::Up; });
    known.push_back({view->name, view->quorum, view->nodes.size(), static_cast<std::size_t>(up)});
  }
  std::sort(known.begin(), known.end(), [](const auto& a, const auto& b) { return a.name < b.name; });
  return known;
}

std::vector<KnownCluster> known_clusters() {
  try {
    return read_clusters();
  } catch (const Failure&) {
    return {};
  }
}

std::string cluster_without_quorum(const std::string& name) {
  const auto engine = open_engine();
  const auto id = engine ? engine->find(name) : clus::Error::AccessDenied;
  if (!id) return {};
  const auto view = clus::model::read_view(engine->model(), *id);
  return view && view->exists && !view->quorum ? view->name : std::string();
}

Json read_all_without_quorum(const std::string& cluster, bool with_resources) {
  namespace list = clus::model::list;
  const auto engine = open_engine();
  const auto id = engine ? engine->find(cluster) : clus::Error::AccessDenied;
  const auto view = id ? clus::model::read_view(engine->model(), *id) : clus::Error::RpcServerUnavailable;
  if (!view) return nullptr;
  Json nodes = Json::array();
  for (const auto& each : view->nodes) nodes.push_back(describe(each));
  const Stored stored(engine->model(), *id);
  return {{"cluster", Json::object({{"name", view->name}, {"real", view->is_real}})},
          {"quorum", Json::object({{"held", false}})},
          {"nodes", nodes},
          {"groups", stored.groups()},
          {"resources", with_resources ? stored.resources() : Json::array()},
          {"resourceTypes", stored.named(list::kTypes)},
          {"networks", stored.named(list::kNetworks)},
          {"networkInterfaces", stored.named(list::kInterfaces)}};
}

}  // namespace clusctl
