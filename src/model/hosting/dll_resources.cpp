#include "model/hosting/dll_resources.hpp"

#include <set>

#include "model/ground/look.hpp"
#include "model/state/dependencies/dependency_graph.hpp"
#include "model/state/groups/backlog.hpp"
#include "model/state/groups/group_rows.hpp"
#include "model/state/nodes/node_rows.hpp"
#include "model/state/nodes/quorum.hpp"
#include "model/state/nodes/shifts.hpp"
#include "model/state/resources/dll_rows.hpp"
#include "model/state/resources/order_rows.hpp"
#include "model/state/resources/resource_rows.hpp"
#include "model/state/standing.hpp"

namespace clus::model {
namespace {

constexpr char kInitialized[] = "Initialized";

// Reads the DLL resources of one cluster within one transaction.
class DllResourceReader {
 public:
  DllResourceReader(Transaction& tx, const std::string& cluster_id, Reach reach) : tx_(tx), cluster_id_(cluster_id) {
    const auto cluster = standing_cluster(tx, cluster_id);
    if (cluster && (reach == Reach::AllClusters || is_real(*cluster))) types_ = cluster->list(kDllTypes);
  }

  DllResources all() {
    DllResources found{Setting{}};
    if (types_.empty()) return found;
    found.setting = Setting{record(keys::reg(cluster_id_, "")).text("ClusterName"), types_, nodes()};
    for (const auto& [at, key] : resources_of_types(tx_, cluster_id_, types_))
      if (auto dll_resource = dll_resource_of(key)) found.dll_resources.emplace(key.name, std::move(dll_resource));
    return found;
  }

  DllResources after(const std::vector<store::Event>& changes) {
    if (types_.empty()) return all();
    std::set<std::string> ids;
    for (const store::Event& change : changes) {
      if (concerns_all(change.kv.key)) return all();
      add_concerned(change.kv, ids);
      if (change.before) add_concerned(*change.before, ids);
    }
    DllResources found;
    for (const std::string& id : ids)
      found.dll_resources.emplace(id, dll_resource_of(record(keys::reg_resource(cluster_id_, id))));
    return found;
  }

 private:
  Record record(const std::string& key) { return tx_.read(key).value_or(Record{}); }

  bool concerns_all(const std::string& key) const {
    return key == keys::cluster(cluster_id_) || key == keys::run_quorum(cluster_id_) ||
           key.starts_with(keys::run_nodes(cluster_id_)) ||
           key.starts_with(keys::reg_objects(cluster_id_, ObjectKind::ResourceType));
  }

  // Adds to `ids` the resources that a changed row affects. For registry rows, the ID comes from the value, because the
  // key is case-folded.
  void add_concerned(const store::Kv& kv, std::set<std::string>& ids) {
    const std::string last = kv.key.substr(kv.key.rfind('/') + 1);
    if (kv.key.starts_with(keys::run_resources(cluster_id_))) {
      ids.insert(last);
    } else if (kv.key.starts_with(keys::run_groups(cluster_id_))) {
      for (const std::string& id : record(keys::reg_group(cluster_id_, last)).list("Contains")) ids.insert(id);
    } else if (kv.key.starts_with(keys::reg_objects(cluster_id_, ObjectKind::Resource))) {
      if (const auto key = decode(kv.value)) ids.insert(key->name);
    } else if (kv.key == keys::reg(cluster_id_, kResourceDependencies)) {
      const Record expressions = decode(kv.value).value_or(Record{});
      for (const Value& each : expressions.values) ids.insert(each.name);
    } else if (kv.key.starts_with(keys::reg_values(cluster_id_, kResourceDependencies))) {
      if (const auto each = decode_value(kv.value)) ids.insert(each->name);
    }
  }

  std::map<failover::NodeNumber, Setting::Node> nodes() {
    std::map<failover::NodeNumber, Setting::Node> found;
    const bool quorum = has_quorum(tx_, cluster_id_);
    for (const auto& [key, row] : tx_.list(keys::run_nodes(cluster_id_))) {
      const failover::NodeNumber number = number_at(key);
      found[number] = {record(keys::reg(cluster_id_, node_path(number))).text("NodeName"),
                       quorum && state_of(row) == NodeState::Up};
    }
    return found;
  }

  std::optional<DllResource> dll_resource_of(const Record& key) {
    if (!is_among(types_, key.text("Type"))) return std::nullopt;
    const Record row = record(keys::run_resource(cluster_id_, key.name));
    failover::Resource resource;
    read_settings(resource, key);
    read_running(resource, row);
    const RunnerState runner_state = read_order(resource, row);

    DllResource dll_resource{.name = resource.name, .type = resource.type, .group_id = row.text(value::kGroup)};
    dll_resource.group_name = record(keys::reg_group(cluster_id_, dll_resource.group_id)).text("Name");
    for (const std::string& id : DependencyGraph(tx_, cluster_id_, kResourceDependencies).providers(key.name))
      dll_resource.providers[id] = record(keys::reg_resource(cluster_id_, id)).text("Name");
    dll_resource.possible = resource.possible;
    dll_resource.is_separate = key.number("SeparateMonitor") != 0;
    dll_resource.is_initialized = row.number(kInitialized) != 0;
    dll_resource.intervals = poll_intervals(tx_, cluster_id_, key);
    dll_resource.pending_ms = resource.pending_limit_ms;
    dll_resource.deadlock_ms = resource.deadlock_limit_ms;
    dll_resource.order = {resource.order.number};

    const failover::Place place =
        Backlog(tx_, cluster_id_)
            .place_of(dll_resource.group_id, record(keys::run_group(cluster_id_, dll_resource.group_id)));
    if (!runs_on(place, place.owner())) return dll_resource;
    dll_resource.node = place.owner();
    dll_resource.destination = place.target();
    if (place.is_moving()) dll_resource.leaves_for = place.memory().reason;
    dll_resource.order = resource.order;
    dll_resource.is_held_back = runner_state.pledge.at_ms != 0;
    dll_resource.is_online = resource.state == ResourceState::Online;
    dll_resource.may_run = failover::is_active(resource);
    return dll_resource;
  }

  Transaction& tx_;
  const std::string& cluster_id_;
  std::vector<std::string> types_;
};

}  // namespace

Result<DllResources> read_dll_resources(Context context, const std::string& cluster_id, Reach reach) {
  return look<DllResources>(context, cluster_id, [&](Transaction& tx) -> Result<DllResources> {
    return DllResourceReader(tx, cluster_id, reach).all();
  });
}

Result<DllResources> read_dll_resources(Context context, const std::string& cluster_id, Reach reach,
                                        const std::vector<store::Event>& changes) {
  return look<DllResources>(context, cluster_id, [&](Transaction& tx) -> Result<DllResources> {
    return DllResourceReader(tx, cluster_id, reach).after(changes);
  });
}

Status prolong_order(Context context, const std::string& cluster_id, const std::string& resource_id,
                     std::uint32_t order) {
  return run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    const std::string key = keys::run_resource(cluster_id, resource_id);
    auto row = tx.read(key);
    if (!row) return {};
    failover::Resource resource;
    read_running(resource, *row);
    const RunnerState runner_state = read_order(resource, *row);
    if (!resource.order.is_open() || resource.order.number != order || resource.order.deadline_ms == 0) return {};
    // Extend only the operation's deadline. The group's timer still fires at the old one, which is harmless.
    resource.order.deadline_ms = context.clock.now() + 2 * kHostLead_ms;
    write_order(*row, resource, runner_state);
    tx.write(key, *row);
    return {};
  });
}

Status note_initialized(Context context, const std::string& cluster_id, const std::string& resource_id) {
  return run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    const std::string key = keys::run_resource(cluster_id, resource_id);
    auto row = tx.read(key);
    if (!row) return {};
    row->set_number(kInitialized, 1);
    tx.write(key, *row);
    return {};
  });
}

}  // namespace clus::model
