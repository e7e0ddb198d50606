#include "engine/computer_lookup.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "base/cause.hpp"
#include "base/crc32.hpp"
#include "engine/computer_name.hpp"
#include "model/look.hpp"
#include "model/names.hpp"
#include "model/state/addresses/addresses.hpp"
#include "model/state/addresses/reachable_names.hpp"
#include "model/state/computers/access_names.hpp"
#include "model/state/nodes/membership_rows.hpp"
#include "setup/recover.hpp"

namespace clus::engine {
namespace {

template <class Read>
Status read_computers(Engine& engine, const Read& read) {
  return model::inspect(engine.model(), {std::string(model::keys::kSeq)}, [&](model::Transaction& tx) {
    read(tx);
    return Status();
  });
}

Result<std::vector<model::AccessName>> access_names_of(Engine& engine, const std::string& cluster_id) {
  using Names = std::vector<model::AccessName>;
  return model::look<Names>(engine.model(), cluster_id, [&](model::Transaction& tx) -> Result<Names> {
    return model::access_names(tx, cluster_id);
  });
}

class ComputerLookup {
 public:
  ComputerLookup(Engine& engine, std::string name, std::string default_domain)
      : engine_(engine), name_(std::move(name)), default_domain_(std::move(default_domain)) {}

  Result<NamedComputer> run() {
    for (const auto step : {&ComputerLookup::by_loopback_address, &ComputerLookup::by_computer,
                            &ComputerLookup::by_address, &ComputerLookup::by_access_name}) {
      if (const Status done = (this->*step)(); !done) return done.error();
      if (is_found_) break;
    }
    if (const Status read = read_computer(); !read) return read.error();
    return std::move(found_);
  }

 private:
  Status by_loopback_address() {
    if (!name_.starts_with("127.") || name_.starts_with("127.0.")) return {};
    const auto all = simulated_names(engine_);
    if (!all) return all.error();
    if (const auto named = std::ranges::find(*all, name_, loopback_address_of); named != all->end()) name_ = *named;
    return {};
  }

  Status by_computer() {
    std::string stored;
    const auto read = [&](model::Transaction& tx) { stored = model::stored_computer_name(tx, name_); };
    if (const Status done = read_computers(engine_, read); !done) return done;
    if (stored.empty() && engine_.is_own_name(name_)) {
      name_ = engine_.own_name();
      is_found_ = true;
      found_.is_simulated = has_chosen_computer_name();
      if (const Status done = read_computers(engine_, read); !done) return done;
    }
    if (!stored.empty()) take(stored);
    return {};
  }

  Status by_address() {
    const auto address = parse_ip(name_);
    if (!address) return {};
    const auto holder = model::find_holder(engine_.model(), *address);
    if (!holder || !*holder) return holder.error();
    if ((*holder)->node.empty())
      return take_access_point((*holder)->cluster_id, {ip_text(*address), {}, (*holder)->resource_id});
    take((*holder)->node);
    return {};
  }

  // A role is often called www or mail, so it does not answer for such a name in another domain. Of two resources with
  // one name, that which is online answers.
  Status by_access_name() {
    if (parse_ip(name_)) return {};
    const auto clusters = model::list_clusters(engine_.model());
    if (!clusters) return clusters.error();
    const std::string key = model::name_key(name_), domain(model::domain_of(name_));
    for (const std::string& id : *clusters) {
      const auto names = access_names_of(engine_, id);
      if (!names) return names.error();
      for (const model::AccessName& each : *names) {
        if (key.empty() || (model::name_key(each.name) != key && model::name_key(each.netbios_name) != key)) continue;
        if (!each.is_core && !domain.empty() && !same_folded(domain, domain_in(settled_view(id).get()))) continue;
        if (const Status taken = take_access_point(id, each); !taken || found_.is_online) return taken;
      }
    }
    return {};
  }

  void take(const std::string& computer) {
    if (!computer.empty()) name_ = computer;
    is_found_ = found_.is_simulated = true;
  }

  Status take_access_point(const std::string& cluster_id, const model::AccessName& named) {
    settled_view(cluster_id);
    using State = model::AccessPointState;
    auto state = model::look<State>(engine_.model(), cluster_id, [&](model::Transaction& tx) -> Result<State> {
      return model::access_point_state(tx, cluster_id, named.resource_id);
    });
    if (!state) return state.error();
    const bool is_address = parse_ip(named.name).has_value();
    take(state->owner);
    found_.host_name = named.name;
    found_.kind = (is_address ? state->is_in_core_group : named.is_core) ? NamedComputer::Kind::Cluster
                                                                         : NamedComputer::Kind::Role;
    found_.addresses = is_address ? std::vector{named.name} : std::move(state->addresses);
    found_.is_online = state->is_online && !state->owner.empty();
    return {};
  }

  // Also of a cluster without quorum. Null: it cannot be read.
  std::shared_ptr<const model::ClusterView> settled_view(const std::string& cluster_id) {
    const auto views = engine_.views(cluster_id);
    (void)engine_.look(*views);
    cause::forget();
    return views->last();
  }

  const std::string& domain_in(const model::ClusterView* view) const {
    return view != nullptr && !view->domain.empty() ? view->domain : default_domain_;
  }

  Status read_computer() {
    const auto host = model::find_host(engine_.model(), name_);
    if (!host) return host.error();
    const auto view = *host ? settled_view((*host)->cluster_id) : nullptr;
    const model::ComputerStatus& status = found_.status;
    const Status read = read_computers(engine_, [&](model::Transaction& tx) {
      found_.status = model::Inventory(tx).status(name_);
      found_.is_cut_off = view && status.node != 0 && is_cut_off(tx, *view, status.node);
    });
    if (view && view->of_machines) found_.is_simulated = false;
    if (found_.host_name.empty()) found_.host_name = status.computer.name;
    found_.domain = status.computer.domain.value_or(domain_in(status.node != 0 ? view.get() : nullptr));
    return read;
  }

  // A caller that is no node reaches both sides of a split, as in connections.cpp.
  bool is_cut_off(model::Transaction& tx, const model::ClusterView& view, std::uint32_t number) const {
    if (std::ranges::all_of(view.nodes, &model::NodeView::runs)) return false;
    model::MembershipRows rows(tx, view.id);
    const model::NodeView* const own =
        view.find(engine_.played_computers().of_this_thread().value_or(engine_.own_name()));
    const membership::NodeFacts *const from = own != nullptr ? rows.find(own->number) : nullptr, *const to =
                                                                                                     rows.find(number);
    return to != nullptr && (from != nullptr ? !membership::are_connected(*from, *to) : !to->has_link);
  }

  Engine& engine_;
  std::string name_;  // as asked, and then that of the computer
  const std::string default_domain_;
  NamedComputer found_;
  bool is_found_ = false;
};

}  // namespace

Result<NamedComputer> find_computer(Engine& engine, const std::string& name, const std::string& default_domain) {
  const std::string meant = name.empty() || name == "." ? engine.own_name() : name;
  if (engine.setup().of_machines) return NamedComputer{{{meant}}, meant};
  (void)setup::recover(engine.setup());  // a caller who may only read leaves that to others
  cause::forget();
  return ComputerLookup(engine, meant, default_domain).run();
}

Status check_reachable(Engine& engine, const NamedComputer& named, const std::string& call) {
  const StrictMode strict = engine.config().strict_mode();
  const model::ComputerStatus& status = named.status;
  if (!named.is_online) {
    const std::string why = named.host_name + " belongs to a resource that is not online.";
    if (status.node == 0 || (named.kind == NamedComputer::Kind::Role && !parse_ip(named.host_name)))
      return cause::keep(Error::RpcServerUnavailable, why);
    const auto silent = model::why_unreachable(engine.model(), status.cluster_id, status.cluster_name, named.host_name);
    if (!silent) return silent.error();
    const Status refused = silent->empty() ? Error::None
                                           : strict.refuse({Leniency{"offline-name"}, Error::RpcServerUnavailable, call,
                                                            *silent, "Use the name of a node."});
    if (!refused) return refused;
  }
  if (status.computer.is_off) return cause::keep(Error::RpcServerUnavailable, model::why_off(status.computer));
  if (!named.is_cut_off) return {};
  return strict.refuse({Leniency{"unreachable-computer"}, Error::RpcServerUnavailable, call,
                        "No network connects this computer to " + status.computer.name + ".",
                        "Handle the error of a computer that is cut off."});
}

Result<std::vector<std::string>> simulated_names(Engine& engine) {
  std::set<std::string> names;
  if (engine.setup().of_machines) return std::vector<std::string>();
  const Status read = read_computers(engine, [&](model::Transaction& tx) {
    for (std::string& each : model::Inventory(tx).names(false)) names.insert(std::move(each));
    for (const auto& [key, row] : tx.list(std::string(model::kFormerNodeRows))) names.insert(row.name);
  });
  const auto clusters = read ? model::list_clusters(engine.model()) : read.error();
  if (!clusters) return clusters.error();
  for (const std::string& id : *clusters) {
    const auto of_cluster = access_names_of(engine, id);
    if (!of_cluster) return of_cluster.error();
    for (const model::AccessName& each : *of_cluster) names.insert(each.name);
  }
  return std::vector(names.begin(), names.end());
}

std::string loopback_address_of(const std::string& host_name) {
  const std::uint32_t hash = crc_32(fold_case(host_name));
  return "127." + std::to_string(1 + (hash >> 20U) % 254) + '.' + std::to_string(hash >> 12U & 0xFFU) + '.' +
         std::to_string(1 + (hash & 0xFFFU) % 254);
}

}  // namespace clus::engine
