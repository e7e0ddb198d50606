#pragma once
// An engine: one state folder or one site, opened with one configuration, and the clusters in it. Several handles share
// one engine; it is let go with the last of them.
#include <map>
#include <memory>
#include <string>

#include "base/sync.hpp"
#include "model/cluster/view.hpp"
#include "model/state/cluster.hpp"
#include "setup/call.hpp"
#include "setup/scenario.hpp"
#include "store/open.hpp"

namespace clus::engine {

class Engine {
 public:
  // Reads the configuration and opens the state folder. BadConfiguration, AccessDenied, DatabaseCorrupt, DiskFull...;
  // the cause of the error and the log say what is wrong.
  static Result<std::shared_ptr<Engine>> open(const config::Environment& environment);
  ~Engine();
  Engine(const Engine&) = delete;
  Engine& operator=(const Engine&) = delete;

  const config::Config& config() const { return config_; }
  model::Context model() { return {*opened_.store, random_, clock_, &behaviour_}; }
  setup::Environment setup() { return {*opened_.store, *opened_.owners, random_, clock_, config_, &behaviour_}; }
  std::unique_ptr<setup::WaitingLink> make_link();

  // The views of a cluster, the same for all handles on it.
  std::shared_ptr<model::ViewCache> views(const std::string& cluster_id);

  // The cluster as it is now: what is due by now is applied first; where the store refuses that, on a full disk, it stays
  // due. RpcServerUnavailable: it is no more, or has no quorum.
  Result<std::shared_ptr<const model::ClusterView>> look(model::ViewCache& views);

  // Ends what dead callers have left, as far as that can be done now, then finds a cluster: by its name or address, or one
  // of a node; empty or a name of this computer: the local one.
  Result<std::string> find(const std::string& name);

  // The node of a cluster that is this computer; else its first. Null: it has none.
  static const model::NodeView* local_node(const model::ClusterView& view);

  // The node that a computer is: by its name, with or without a domain, or an address. This computer is a node of the local cluster
  // by any of its names. Null: it is none of this cluster.
  const model::NodeView* find_node(const model::ClusterView& view, const std::string& computer);

 private:
  Engine(config::Config config, store::Opened opened) : config_(std::move(config)), opened_(std::move(opened)) {}

  Result<std::shared_ptr<const model::ClusterView>> settle_and_view(model::ViewCache& views,
                                                                    Result<std::shared_ptr<const model::ClusterView>> view);
  Result<std::string> look_up(const std::string& name);

  config::Config config_;
  const setup::ResourceBehaviour behaviour_{config_};
  SystemRandom random_;
  SystemClock clock_;
  store::Opened opened_;
  Mutex mutex_;
  std::map<std::string, std::weak_ptr<model::ViewCache>> views_;
};

}  // namespace clus::engine
