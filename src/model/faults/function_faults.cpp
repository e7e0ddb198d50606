#include "model/faults/function_faults.hpp"

#include "base/cause.hpp"
#include "model/keys.hpp"
#include "model/state/faults/stored_faults.hpp"

namespace clus::model {
namespace {

template <class Open>
Result<faults::Effect> meet_in_scope(Context context, const std::string& scope, const std::string& function,
                                     const Open& open) {
  const auto is_of_it = [&](const faults::Fault& fault) {
    return fault.kind == faults::Kind::Function && fault.name == function;
  };
  faults::Effect effect;
  const Status met = run(context, {scope}, [&](Transaction& tx) -> Status {
    effect = open(tx).meet(is_of_it);
    return {};
  });
  if (!met) return met.error();
  return effect;
}

}  // namespace

Result<faults::Effect> meet_function_faults(Context context, const std::string& cluster_id,
                                            const std::string& function) {
  return meet_in_scope(context, keys::seq(cluster_id), function,
                       [&](Transaction& tx) { return StoredFaults(tx, cluster_id); });
}

// One plain read spares a create without faults the transaction, which on a site asks other machines.
Result<faults::Effect> meet_function_faults_of_create(Context context, const std::string& cluster_name,
                                                      const std::string& function) {
  const auto found = context.store.range({keys::faults_of_create(cluster_name), "", 1, true});
  if (!found) cause::forget();
  if (!found || found->kvs.empty()) return faults::Effect{};
  return meet_in_scope(context, std::string(keys::kSeq), function,
                       [&](Transaction& tx) { return StoredFaults::of_create(tx, cluster_name); });
}

}  // namespace clus::model
