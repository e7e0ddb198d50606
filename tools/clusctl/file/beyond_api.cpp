#include "beyond_api.hpp"

#include <utility>

#include "../failure.hpp"
#include "../faults.h"
#include "base/cause.hpp"
#include "engine/stored_faults.hpp"
#include "format.hpp"
#include "model/cluster/layout.hpp"
#include "values.hpp"

namespace clusctl::file {
namespace {

template <class Result>
Result or_throw(Result result) {
  if (result) return result;
  const std::string cause(clus::cause::kept_for(result.error()));
  throw failure_for(clus::to_win32(result.error()), cause.empty() ? nullptr : cause.c_str());
}

}  // namespace

BeyondApi::BeyondApi(const std::string& cluster)
    : engine_(*or_throw(clus::engine::Engine::open(clus::config::system_environment()))),
      name_(cluster),
      id_(*or_throw(engine_->find(cluster))) {}

bool BeyondApi::is_real() const { return or_throw(clus::model::read_view(engine_->model(), id_))->is_real; }

FaultEntries BeyondApi::faults() const {
  FaultEntries entries;
  const auto stored = or_throw(clus::model::list_faults(engine_->model(), {id_, name_}));
  for (const clus::faults::Fault& fault : *stored) entries.push_back({fault});
  return entries;
}

void BeyondApi::clear_faults(const FaultEntries& some) const {
  std::vector<std::uint32_t> numbers;
  for (const FaultEntry& each : some) numbers.push_back(each.fault.number);
  if (!numbers.empty()) (void)or_throw(clus::engine::clear_faults(clus::config::system_environment(), name_, numbers));
}

void BeyondApi::add_fault(const clus::faults::Fault& fault) const {
  (void)or_throw(clus::engine::add_fault(clus::config::system_environment(), name_, fault));
}

void BeyondApi::set_down(const std::string& node, bool is_down) const {
  const DWORD result = (is_down ? fault_lose_node : fault_bring_node_back)(name_.c_str(), node.c_str());
  const bool is_so = result == ERROR_CLUSTER_NODE_ALREADY_UP || result == ERROR_CLUSTER_NODE_ALREADY_DOWN;
  if (result != ERROR_SUCCESS && !is_so) throw failure_for(result, fault_cause());
}

void BeyondApi::set_core(const std::string& resource_id, bool is_core) const {
  (void)or_throw(clus::model::set_core(engine_->model(), id_, resource_id, is_core));
}

void BeyondApi::lay_networks(const Object& cluster) const {
  std::vector<clus::model::LaidNetwork> networks;
  for (const Object& network : cluster.networks) {
    networks.push_back({network.present ? network.present->id : "", network.name, *parse_subnet(network.subnet), {}});
    for (const Object& node : cluster.nodes)
      if (const Object* link = named(node.interfaces, network.name))
        networks.back().interfaces.push_back({node.name, link->adapter, link->address});
  }
  Names reserved;
  walk(cluster, [&](const Object& object, const Object&) {
    if (object.sort == Sort::Resource && clus::model::is_address_type(object.type))
      reserved.push_back(text_of(object.own, "Address"));
  });
  (void)or_throw(clus::model::lay_networks(engine_->model(), id_, networks, reserved));
}

}  // namespace clusctl::file
