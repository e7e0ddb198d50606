#include "engine/stored_faults.hpp"

#include "base/cause.hpp"
#include "engine/faulty_functions.hpp"
#include "faults/phases.hpp"
#include "faults/words.hpp"
#include "model/catalog/names.hpp"
#include "model/faults/followed_name.hpp"
#include "model/state/cluster.hpp"

namespace clus::engine {
namespace {

// Finds the cluster for a fault operation; unless `must_exist`, a cluster that is yet to be created will do. Applies
// expired timers first, so that a new fault cannot affect earlier events.
Result<model::FaultTarget> find_target(Engine& engine, const std::string& cluster, bool must_exist) {
  const auto id = engine.find(cluster);
  if (id.error() == Error::EndpointNotRegistered && !must_exist) {
    const auto followed = model::followed_name(engine.model());
    if (followed && !followed->empty() && !model::find_cluster(engine.model(), *followed))
      return model::FaultTarget{{}, *followed};
  }
  std::string why_no_name;
  const bool may_be_created = id.error() == Error::RpcServerUnavailable && model::check_name(cluster, why_no_name);
  if (!id && (must_exist || !may_be_created)) return id.error();
  if (!id) return model::FaultTarget{{}, cluster};
  const auto views = engine.views(*id);
  (void)engine.look(*views);
  const auto view = views->get(engine.model());
  if (!view) return view.error();
  return model::FaultTarget{*id, (*view)->exists ? (*view)->name : cluster};
}

template <class Body>
auto on_target(Engine& engine, const std::string& cluster, bool must_exist, Body&& body)
    -> decltype(body(std::declval<model::Context>(), model::FaultTarget{})) {
  const auto target = find_target(engine, cluster, must_exist);
  if (!target) return target.error();
  cause::forget();
  return body(engine.model(), *target);
}

}  // namespace

Result<std::uint32_t> add_fault(Engine& engine, const std::string& cluster, const faults::Fault& asked) {
  faults::Fault fault = asked;
  if (fault.kind == faults::Kind::Function) {
    if (const std::string why = objection_to_function(fault); !why.empty())
      return cause::keep(Error::InvalidParameter, why);
    fault.name = exported_name(asked.name);
  }
  if (const std::string why = faults::objection_to(fault); !why.empty())
    return cause::keep(Error::InvalidParameter, why);
  if (const std::string why = faults::objection_to_phase(fault); !why.empty())
    return cause::keep(Error::InvalidParameter, why);
  return on_target(engine, cluster, faults::is_state(fault),
                   [&](model::Context context, const auto& target) -> Result<std::uint32_t> {
                     if (faults::is_of_create(fault) && !target.cluster_id.empty() &&
                         model::name_key(cluster) != model::name_key(target.name))
                       return cause::keep(
                           Error::InvalidParameter,
                           "Creation faults are stored by cluster name. Specify the name with --cluster.");
                     return model::add_fault(context, target, fault);
                   });
}

Result<std::vector<faults::Fault>> list_faults(Engine& engine, const std::string& cluster) {
  return on_target(engine, cluster, false,
                   [](model::Context context, const auto& target) { return model::list_faults(context, target); });
}

Status clear_faults(Engine& engine, const std::string& cluster, const std::vector<std::uint32_t>& numbers) {
  return on_target(engine, cluster, false, [&](model::Context context, const auto& target) {
    return model::clear_faults(context, target, numbers);
  });
}

Status release_operation(Engine& engine, const std::string& cluster, const std::string& resource, Error status) {
  return on_target(engine, cluster, true, [&](model::Context context, const auto& target) {
    return model::release_operation(context, target, resource, status);
  });
}

Result<std::uint32_t> add_fault(const config::Environment& environment, const std::string& cluster,
                                const faults::Fault& fault) {
  const auto engine = Engine::open(environment);
  return engine ? add_fault(**engine, cluster, fault) : engine.error();
}

Result<std::vector<faults::Fault>> list_faults(const config::Environment& environment, const std::string& cluster) {
  const auto engine = Engine::open(environment);
  return engine ? list_faults(**engine, cluster) : engine.error();
}

Status clear_faults(const config::Environment& environment, const std::string& cluster,
                    const std::vector<std::uint32_t>& numbers) {
  const auto engine = Engine::open(environment);
  return engine ? clear_faults(**engine, cluster, numbers) : Status(engine.error());
}

}  // namespace clus::engine
