#include "model/resources/dependencies.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>

#include "base/contains.hpp"
#include "model/hosting/hosting.hpp"
#include "model/hosting/rest.hpp"
#include "model/hosting/settle.hpp"
#include "base/limit.hpp"
#include "model/ground/keys.hpp"
#include "model/state/computers/access_names.hpp"
#include "model/state/dependencies/dependency_graph.hpp"
#include "model/state/groups/group_rows.hpp"
#include "model/state/objects/object_names.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/refusals.hpp"
#include "model/state/resources/resource_rows.hpp"
#include "model/state/nodes/witness.hpp"

namespace clus::model {
namespace {

constexpr std::size_t kMostLevels = 100;      // MS-CMRP 3.1.1.1.2

Error refuse_depth() {
  return limit::exceeded(refusal::kTreeTooDeep, "A chain of dependencies would have", limit::count(kMostLevels, "resources"),
                         "Make the resource depend on one further down the chain.");
}

bool names_twice(const Dependency& dependency) {
  std::size_t count = 0;
  for (const auto& part : dependency) count += part.size();
  return count != names_in(dependency).size();
}

// What one of the two names and the other does not.
std::vector<std::string> names_in_one(const Dependency& one, const Dependency& other) {
  std::vector<std::string> first = names_in(one), second = names_in(other), found;
  std::sort(first.begin(), first.end());
  std::sort(second.begin(), second.end());
  std::set_symmetric_difference(first.begin(), first.end(), second.begin(), second.end(), std::back_inserter(found));
  return found;
}

// Returns how many levels the steps of `next` lead to, that of `id` included. Counting ends beyond kMostLevels, because
// whoever writes the registry can close a circle.
template <class Next>
std::size_t count_levels(const std::string& id, Next&& next) {
  std::size_t count = 0;
  for (std::set<std::string> level{id}; !level.empty() && count <= kMostLevels; ++count) {
    std::set<std::string> further;
    for (const std::string& at : level)
      for (const std::string& each : next(at)) further.insert(each);
    level = std::move(further);
  }
  return count;
}

// The resources of one cluster within a transaction.
class Graph : public DependencyGraph {
 public:
  Graph(Transaction& tx, const std::string& cluster_id)
      : DependencyGraph(tx, cluster_id, kResourceDependencies), tx_(tx), cluster_id_(cluster_id) {}

  std::optional<Record> resource(const std::string& id) { return tx_.read(keys::reg_resource(cluster_id_, id)); }

  // What a resource depends on, the nearest first.
  template <class Wanted>
  std::optional<std::string> search(const std::string& id, Wanted&& wanted) const {
    return find_nearest(id, [this](const std::string& at) { return providers(at); }, wanted);
  }

  // None: `id` may depend on `on`. Source: MS-CMRP 3.1.4.2.20, 22 and 109.
  Error objection(const std::string& id, const std::string& on) {
    const std::string witness = witness_of(tx_, cluster_id_);
    if (id == witness || on == witness) return Error::DependencyNotAllowed;
    if (search(on, [&](const std::string& at) { return at == id; })) return Error::CircularDependency;
    return group_of(id) == group_of(on) ? Error::None : Error::InvalidParameter;
  }

  // It is online, and would have to stop for what it is to depend on (MS-CMRP 3.1.4.2.20 and 109).
  bool would_stop(const std::string& id) {
    if (state_of(id) == ResourceState::OnlinePending) return true;
    if (state_of(id) != ResourceState::Online) return false;
    const Dependency parts = of(id);
    return !std::all_of(parts.begin(), parts.end(), [&](const auto& part) {
      return std::any_of(part.begin(), part.end(), [&](const std::string& on) { return state_of(on) == ResourceState::Online; });
    });
  }

  // It is coming online, or is online without the other one.
  bool would_stop_for(const std::string& id, const std::string& on) {
    const ResourceState state = state_of(id);
    return state == ResourceState::OnlinePending || (state == ResourceState::Online && state_of(on) != ResourceState::Online);
  }

  // Returns whether `on` is a running alternative of a resource that runs (MS-CMRP 3.1.4.2.21).
  bool is_alternative_in_use(const std::string& id, const std::string& on) {
    if (!failover::is_active(state_of(id)) || state_of(on) != ResourceState::Online) return false;
    const Dependency parts = of(id);
    return std::any_of(parts.begin(), parts.end(), [&](const auto& part) { return part.size() > 1 && contains(part, on); });
  }

  // Returns whether a chain that leads through `id` to one of `on` would be too long.
  bool would_be_too_deep(const std::string& id, const std::vector<std::string>& on, ResourceDependents& dependents) {
    if (on.empty()) return false;
    const std::string group = group_of(id);
    std::map<std::string, std::vector<std::string>> below{{id, on}};
    const std::size_t down = count_levels(id, [&](const std::string& at) -> const auto& {
      const auto [known, is_new] = below.try_emplace(at);
      if (is_new && group_of(at) == group) known->second = providers(at);
      return known->second;
    });
    const std::size_t up = count_levels(id, [&](const std::string& at) {
      std::vector<std::string> above = dependents.of(at);
      std::erase(above, id);  // by the expression that it has had so far
      return above;
    });
    return down + up - 1 > kMostLevels && members_with(id).size() > kMostLevels;
  }

  // Returns whether `on` needs nothing and has the type of one of `others`, which a resource needs, too. With or without
  // it, no chain is longer and no type has more of what it requires.
  bool is_like_one_of(const Dependency& others, const std::string& on) {
    if (others.empty() || !of(on).empty()) return false;
    const std::string& other = others.back().back();
    const auto one = resource(on), another = resource(other);
    return one && another && same_name(one->text("Type"), another->text("Type")) && group_of(on) == group_of(other);
  }

  // The id of what an expression calls by its id or its name.
  std::optional<std::string> id_of(const std::string& name) {
    const auto resource = find_object(tx_, cluster_id_, ObjectKind::Resource, name);
    return resource ? std::optional(resource->name) : std::nullopt;
  }

  ResourceDependents dependents_beside(const std::string& id) { return {tx_, cluster_id_, group_of(id)}; }

 private:
  std::vector<std::string> members_with(const std::string& id) {
    return tx_.read(keys::reg_group(cluster_id_, group_of(id))).value_or(Record{}).list("Contains");
  }

  ResourceState state_of(const std::string& id) {
    return resource_state(tx_.read(keys::run_resource(cluster_id_, id)).value_or(Record{}));
  }

  std::string group_of(const std::string& id) {
    const auto row = tx_.read(keys::run_resource(cluster_id_, id));
    return row ? row->text(value::kGroup) : std::string();
  }

  Transaction& tx_;
  const std::string& cluster_id_;
};

template <class Body>
Status look(Context context, const std::string& cluster_id, const std::string& id, Body&& body) {
  return inspect(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    Graph graph(tx, cluster_id);
    if (!graph.resource(id)) return refusal::kResourceGone;
    return body(graph);
  });
}

// Returns whether nothing follows when a resource gains or loses the provider `on`, which may be like one that it keeps.
bool goes_unnoticed(Rest& rest, const std::string& on, bool is_alike) {
  return rest.holds_with({on}) && ((is_alike && rest.holds_in_offline_group()) || rest.holds_above());
}

// A look at the group reads all its resources. `body` clears its flag where nothing can follow from the change.
template <class Body>
Status change_graph(Context context, const std::string& cluster_id, const std::string& id, Body&& body) {
  return change_conditions(context, cluster_id, [&](Transaction& tx, Hosting& hosting) -> Status {
    Graph graph(tx, cluster_id);
    if (!graph.resource(id)) return refusal::kResourceGone;
    Rest rest(tx, context, cluster_id, id);
    bool needs_look = true;
    const Status changed = body(graph, rest, needs_look);
    if (changed && needs_look) hosting.put_group_of_on_agenda(id);
    return changed;
  });
}

}  // namespace

Result<std::string> dependency_expression(Context context, const std::string& cluster_id, const std::string& id) {
  std::string text;
  const Status found = look(context, cluster_id, id, [&](Graph& graph) -> Status {
    text = format_dependency(graph.of(id));
    return {};
  });
  if (!found) return found.error();
  return text;
}

Status set_dependency_expression(Context context, const std::string& cluster_id, const std::string& id,
                                 const std::string& text) {
  const auto parsed = parse_dependency(text);
  if (!parsed) return Error::InvalidParameter;
  return change_graph(context, cluster_id, id, [&](Graph& graph, Rest& rest, bool& needs_look) -> Status {
    const auto dependency = over_ids(*parsed, [&](const std::string& name) { return graph.id_of(name); });
    if (!dependency) return Error::ResourceNotFound;
    if (names_twice(*dependency)) return Error::DependencyAlreadyExists;
    if (has_name(*dependency, id)) return Error::InvalidParameter;
    for (const auto& on : names_in(*dependency))
      if (const Error objection = graph.objection(id, on); objection != Error::None) return objection;
    if (graph.would_be_too_deep(id, names_in(*dependency), rest.dependents())) return refuse_depth();
    needs_look = !rest.holds_with(names_in_one(graph.of(id), *dependency)) || !rest.holds_above() ||
                 rest.may_decide_place(names_in(*dependency));
    graph.set(id, *dependency);
    return graph.would_stop(id) ? Error::ResourceOnline : Error::None;
  });
}

Status add_dependency(Context context, const std::string& cluster_id, const std::string& id, const std::string& on) {
  return change_graph(context, cluster_id, id, [&](Graph& graph, Rest& rest, bool& needs_look) -> Status {
    if (!graph.resource(on)) return refusal::kResourceGone;
    Dependency dependency = graph.of(id);
    const bool is_alike = graph.is_like_one_of(dependency, on);
    if (!add_name(dependency, on)) return Error::DependencyAlreadyExists;
    if (const Error objection = graph.objection(id, on); objection != Error::None) return objection;
    if (!is_alike && graph.would_be_too_deep(id, {on}, rest.dependents())) return refuse_depth();
    needs_look = !goes_unnoticed(rest, on, is_alike);
    graph.set(id, dependency);
    return graph.would_stop(id) ? Error::ResourceOnline : Error::None;
  });
}

// Source of the refusals: MS-CMRP 3.1.4.2.21.
Status remove_dependency(Context context, const std::string& cluster_id, const std::string& id, const std::string& on) {
  return change_graph(context, cluster_id, id, [&](Graph& graph, Rest& rest, bool& needs_look) -> Status {
    if (!graph.resource(on)) return refusal::kResourceGone;
    if (graph.is_alternative_in_use(id, on)) return Error::ResourceOnline;
    Dependency dependency = graph.of(id);
    if (!remove_name(dependency, on)) return Error::DependencyNotFound;
    needs_look = !goes_unnoticed(rest, on, graph.is_like_one_of(dependency, on));
    graph.set(id, dependency);
    return {};
  });
}

Status may_depend(Context context, const std::string& cluster_id, const std::string& id, const std::string& on) {
  return look(context, cluster_id, id, [&](Graph& graph) -> Status {
    if (!graph.resource(on)) return refusal::kResourceGone;
    if (id == on) return Error::InvalidParameter;
    const Dependency dependency = graph.of(id);
    if (has_name(dependency, on)) return Error::DependencyAlreadyExists;
    if (const Error objection = graph.objection(id, on); objection != Error::None) return objection;
    if (graph.would_stop_for(id, on)) return Error::ResourceOnline;
    if (graph.is_like_one_of(dependency, on)) return {};
    ResourceDependents dependents = graph.dependents_beside(id);
    return graph.would_be_too_deep(id, {on}, dependents) ? refuse_depth() : Error::None;
  });
}

Result<std::string> network_name(Context context, const std::string& cluster_id, const std::string& id) {
  std::string name;
  const Status found = inspect(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    Graph graph(tx, cluster_id);
    if (!graph.resource(id)) return refusal::kResourceGone;
    const auto provider = graph.search(id, [&](const std::string& at) {
      const auto resource = at == id ? std::nullopt : graph.resource(at);
      return resource && same_name(resource->text("Type"), "Network Name");
    });
    if (!provider) return Error::DependencyNotFound;
    name = reported_names(tx, cluster_id, *provider).network;
    return {};
  });
  if (!found) return found.error();
  return name;
}

}  // namespace clus::model
