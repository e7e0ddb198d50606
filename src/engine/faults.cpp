#include "engine/faults.hpp"

#include "base/cause.hpp"
#include "base/log.hpp"
#include "model/cluster/members.hpp"
#include "model/cluster/outage.hpp"

namespace clus::engine {

Result<Faults> Faults::open(const config::Environment& environment, const std::string& cluster) {
  auto engine = Engine::open(environment);
  return engine ? open(*std::move(engine), cluster) : engine.error();
}

Result<Faults> Faults::open(std::shared_ptr<Engine> engine, const std::string& cluster) {
  auto id = engine->find(cluster);
  if (!id) return id.error();
  return Faults(std::move(engine), std::move(*id));
}

// What is due by now has happened before the fault. Nodes come and go also in a cluster that nobody can look at: so it
// becomes one again.
Result<std::shared_ptr<const model::ClusterView>> Faults::look() {
  (void)engine_->look(*views_);
  auto view = views_->get(engine_->model());
  if (view && !(*view)->exists) return Error::RpcServerUnavailable;
  return view;
}

Status Faults::change(const std::string& node, Change how, const char* what) {
  const auto view = look();
  if (!view) return view.error();
  const model::NodeView* found = engine_->find_node(**view, node);
  if (!found) return Error::NodeNotFound;
  const Status changed = how(engine_->model(), cluster_id_, {found->number});
  if (changed) log::info("fault: node " + found->name + " of " + (*view)->name + what);
  return changed;
}

Status Faults::change_quorum(const std::function<Status(model::Context, const std::string&)>& how, const char* what) {
  const auto view = look();
  if (!view) return view.error();
  const Status changed = how(engine_->model(), cluster_id_);
  if (changed) log::info("fault: the quorum of " + (*view)->name + what);
  return changed;
}

Status Faults::lose(const std::string& node) { return change(node, model::take_nodes_down, " is lost"); }

Status Faults::bring_back(const std::string& node) { return change(node, model::bring_nodes_up, " is back"); }

Status Faults::release(const std::string& node) { return change(node, model::release_nodes, " is back"); }

Status Faults::split(const std::vector<std::string>& nodes) {
  const auto view = look();
  if (!view) return view.error();
  std::vector<std::uint32_t> numbers;
  for (const std::string& node : nodes) {
    const model::NodeView* found = engine_->find_node(**view, node);
    if (!found) return cause::keep(Error::NodeNotFound, "The cluster has no node \"" + node + "\".");
    numbers.push_back(found->number);
  }
  const Status done = model::split_nodes(engine_->model(), cluster_id_, numbers);
  if (done) log::info("fault: " + (*view)->name + " is split");
  return done;
}

Status Faults::heal() {
  const auto view = look();
  if (!view) return view.error();
  const Status done = model::heal_split(engine_->model(), cluster_id_);
  if (done) log::info("fault: the split of " + (*view)->name + " is healed");
  return done;
}

Status Faults::stop(const std::string& node) { return change(node, model::stop_nodes, " is stopped"); }

Status Faults::force_up(const std::string& node) { return change(node, model::force_nodes_up, " is forced up"); }

Status Faults::cut_quorum() { return change_quorum(model::cut_quorum, " is cut"); }

Status Faults::restore_quorum(bool forces) {
  return change_quorum(forces ? model::force_quorum : model::restore_quorum, " is restored");
}

Status Faults::start_cluster() { return change_quorum(model::start_cluster, " is restored"); }

Status Faults::discard() { return change_quorum(model::discard_cluster, " is abandoned, and the cluster destroyed"); }

}  // namespace clus::engine
