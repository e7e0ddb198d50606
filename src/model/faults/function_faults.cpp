#include "model/faults/function_faults.hpp"

#include "base/cause.hpp"
#include "model/ground/keys.hpp"
#include "model/state/faults/stored_faults.hpp"

namespace clus::model {
namespace {

template <class Open>
Result<faults::Effect> meet_in_scope(Context context, const std::string& scope, const faults::FunctionCall& call,
                                     const Open& open) {
  faults::Effect effect;
  const auto meet = [&](bool keeps_history) {
    return run(context, {scope}, [&](Transaction& tx) -> Status {
      StoredFaults stored = open(tx);
      const std::vector<faults::Fault> before = stored.all();
      effect = stored.meet_call(call, keeps_history);
      if (stored.all() == before) tx.leave_durability_to_later();
      return {};
    });
  };
  Status met = meet(true);
  // If the store is read-only or full, retry without updating the fault statistics, so that the fault still triggers.
  if (met.error() == Error::AccessDenied || met.error() == Error::DiskFull) {
    cause::forget();
    met = meet(false);
  }
  if (!met) return met.error();
  return effect;
}

}  // namespace

Result<faults::Effect> meet_function_faults(Context context, const std::string& cluster_id,
                                            const faults::FunctionCall& call) {
  return meet_in_scope(context, keys::seq(cluster_id), call,
                       [&](Transaction& tx) { return StoredFaults(tx, cluster_id); });
}

Result<faults::Effect> meet_function_faults_of_create(Context context, const std::string& cluster_name,
                                                      const faults::FunctionCall& call) {
  // Check for faults with a plain read first, because a transaction may need a round trip to other machines.
  const auto found = context.store.range({keys::faults_of_create(cluster_name), "", 1, true});
  if (!found) cause::forget();
  if (!found || found->kvs.empty()) return faults::Effect{};
  return meet_in_scope(context, std::string(keys::kSeq), call,
                       [&](Transaction& tx) { return StoredFaults::of_create(tx, cluster_name); });
}

}  // namespace clus::model
