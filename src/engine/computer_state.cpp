#include "engine/computer_state.hpp"

#include "base/cause.hpp"
#include "engine/name_resolution.hpp"
#include "model/keys.hpp"
#include "model/state/computers/inventory.hpp"

namespace clus::engine {
namespace {

ComputerState state_of(const model::NodeView* node) {
  if (!node) return ComputerState::NotConfigured;
  return node->runs() ? ComputerState::Running : ComputerState::NotRunning;
}

// Of the node that `choose` finds in a cluster.
template <class Choose>
Result<ComputerState> state_in(Engine& engine, const std::string& cluster_id, const ReachedCluster& reached,
                               const Choose& choose) {
  const auto views = engine.views(cluster_id);
  (void)engine.look(*views);
  const auto view = views->get(engine.model());  // also of one that has no quorum
  if (!view) return view.error();
  if (!(*view)->exists) return ComputerState::NotConfigured;
  if (const Status told = reached ? reached(**view) : Status(); !told) return told.error();
  return (*view)->quorum ? state_of(choose(**view)) : ComputerState::NotRunning;
}

// Nothing: the computer has no description. RpcServerUnavailable: it is another one, and off.
Result<std::optional<model::ComputerStatus>> ask_described(Engine& engine, const std::string& name, bool is_here) {
  std::optional<model::ComputerStatus> status;
  const auto is_described = engine.setup().of_machines ? false : model::is_described(engine.model(), name);
  if (!is_described) return is_described.error();
  if (!*is_described) return status;
  const Status read = model::inspect(engine.model(), {std::string(model::keys::kSeq)}, [&](model::Transaction& tx) {
    status = model::Inventory(tx).status(name);
    return Status();
  });
  if (!read) return read.error();
  if (status->computer.is_off && !is_here)
    return cause::keep(Error::RpcServerUnavailable, model::why_off(status->computer));
  return status;
}

}  // namespace

Status check_described_computer(Engine& engine, const std::string& name) {
  const bool is_here = name.empty() || engine.is_own_name(name);
  const std::string computer = is_here ? engine.played_computers().of_this_thread().value_or(engine.own_name()) : name;
  const auto status = ask_described(engine, computer, is_here);
  if (!status || !*status || (*status)->node != 0) return status.error();
  return cause::keep(Error::EndpointNotRegistered, "Computer " + computer + " is not a node of a cluster.");
}

// A computer that no cluster knows has none. One that was evicted and not cleaned up still believes it has.
Result<ComputerState> computer_state(Engine& engine, const std::string& name, const ReachedCluster& reached) {
  auto id = resolve_name(engine, name);
  if (!id && id.error() != Error::RpcServerUnavailable && id.error() != Error::EndpointNotRegistered) return id.error();
  const bool is_here = name.empty() || engine.is_own_name(name);
  std::string computer = name.empty() ? engine.own_name() : name;
  auto host = model::find_host(engine.model(), computer);
  if (host && !*host && is_here) host = model::find_host(engine.model(), computer = engine.own_name());
  if (!host) return host.error();
  const auto described = ask_described(engine, computer, is_here);
  if (!described) return described.error();
  if (*described && !*host)
    return (*described)->computer.has_feature ? ComputerState::NotConfigured : ComputerState::NotInstalled;
  if (*host && (*host)->evicted) return ComputerState::NotRunning;
  if (*host)
    return state_in(engine, (*host)->cluster_id, reached,
                    [&](const model::ClusterView& view) { return view.find(computer); });
  if (is_here) id = engine.find({});
  if (!id) return ComputerState::NotConfigured;
  return state_in(engine, *id, reached, [&](const model::ClusterView& view) {
    if (is_here) return engine.local_node(view);
    const model::NodeView* const node = engine.find_node(view, name);
    return node ? node : view.first_running();  // which answers by the name or an address of the cluster
  });
}

}  // namespace clus::engine
