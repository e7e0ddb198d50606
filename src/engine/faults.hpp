#pragma once
// Faults of nodes, for whoever wants to see what a program makes of them. The test interface causes them.
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "engine/engine.hpp"

namespace clus::engine {

// One cluster of the state folder that the environment names. What is done here is seen by every process that has it
// open.
class Faults {
 public:
  // The cluster as OpenCluster finds it; an empty name: the local one. Errors of Engine::open and Engine::find.
  static Result<Faults> open(const config::Environment& environment, const std::string& cluster);
  static Result<Faults> open(std::shared_ptr<Engine> engine, const std::string& cluster);

  // The node is down, and what ran there runs elsewhere, until it is brought back. NodeNotFound; NodeAlreadyDown.
  Status lose(const std::string& node);

  // It is up and takes groups again. NodeNotFound; NodeAlreadyUp.
  Status bring_back(const std::string& node);

  // The same, and its quarantine ends.
  Status release(const std::string& node);

  // See model/cluster/outage.hpp.
  Status split(const std::vector<std::string>& nodes);
  Status heal();

  // Down and up as an administrator does it: see model::stop_nodes() and model::force_nodes_up().
  Status stop(const std::string& node);
  Status force_up(const std::string& node);

  // As many nodes are lost in one moment as it takes for the cluster to have no quorum; NodeAlreadyDown: it has none. All nodes
  // that are down are back; NodeAlreadyUp: none is. See model::force_quorum().
  Status cut_quorum();
  Status restore_quorum(bool forces = false);
  Status start_cluster();   // as an administrator

  // The cluster, which has no quorum, is no more.
  Status discard();

 private:
  Faults(std::shared_ptr<Engine> engine, std::string cluster_id)
      : engine_(std::move(engine)), cluster_id_(std::move(cluster_id)), views_(engine_->views(cluster_id_)) {}

  using Change = Status (*)(model::Context, const std::string& cluster_id, const std::vector<std::uint32_t>& nodes);
  Result<std::shared_ptr<const model::ClusterView>> look();
  Status change(const std::string& node, Change how, const char* what);
  Status change_quorum(const std::function<Status(model::Context, const std::string& cluster_id)>& how, const char* what);

  std::shared_ptr<Engine> engine_;
  std::string cluster_id_;
  std::shared_ptr<model::ViewCache> views_;
};

}  // namespace clus::engine
