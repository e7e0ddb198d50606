#include "model/cluster/real_machines.hpp"

#include <algorithm>

#include "base/cause.hpp"
#include "model/keys.hpp"
#include "model/look.hpp"
#include "model/state/nodes/daemon_mark.hpp"
#include "model/state/nodes/machine_interfaces.hpp"
#include "model/state/nodes/machines.hpp"
#include "model/state/nodes/shifts.hpp"

namespace clus::model {

Result<bool> any_has_runner(Context context, const std::vector<std::string>& machines) {
  store::Range shifts = store::below(std::string(keys::kShifts));
  shifts.keys_only = true;
  const auto found = context.store.range(shifts);
  if (!found) return found.error();
  if (found->kvs.empty()) return false;
  return std::ranges::any_of(machines, [&](const std::string& machine) {
    return std::ranges::binary_search(found->kvs, keys::shift(machine), {}, &store::Kv::key);
  });
}

Result<bool> is_real_cluster(Context context, const std::string& cluster_id) {
  return look<bool>(context, cluster_id, [&](Transaction& tx) -> Result<bool> { return is_real(tx, cluster_id); });
}

Status check_daemons(Context context) {
  std::string older;
  const Status read = inspect(context, {}, [&](Transaction& tx) -> Status {
    older.clear();
    for (const auto& [key, arrived] : tx.list(keys::arrived("")))
      if (!knows_real_clusters(arrived)) older += (older.empty() ? "" : ", ") + arrived.name;
    return {};
  });
  if (!read || older.empty()) return read;
  return cause::tell(Error::IncompatibleVersions,
                     "A real cluster needs a newer clusnode on " + older +
                         ". Upgrade and restart it there, or create a simulated cluster: set clusnode.resources to "
                         "\"simulated\" in the configuration of this program.");
}

Rejection objection_to_joining(Context context, const std::string& machine) {
  Rejection objection;
  const auto judge = [&](Transaction& tx) -> Rejection {
    if (const auto arrived = tx.read(keys::arrived(machine)); arrived && !knows_real_clusters(*arrived))
      return {Error::IncompatibleVersions,
              "The clusnode of " + machine + " is too old for a real cluster. Upgrade and restart it."};
    if (const Presence presence = presence_of_node(tx, machine, true); !presence.is_there())
      return {Error::NodeUnreachable, why_absent(machine, presence)};
    if (interfaces_of_machine(tx, machine) || !tx.any(std::string(keys::kShifts))) return {};
    return {Error::NodeUnreachable,
            "The machine " + machine + " has not reported its interfaces. See its clusnode log."};
  };
  const Status read = inspect(context, {}, [&](Transaction& tx) -> Status {
    objection = judge(tx);
    return {};
  });
  return read ? objection : Rejection{Error::RpcServerUnavailable};
}

Result<std::vector<std::string>> locks_of_machine(Context context, const std::string& machine) {
  const auto answer =
      context.store.txn({.then = {store::Range{keys::shift(machine)}, store::below(std::string(keys::kLocks))}});
  if (!answer) return answer.error();
  const auto& shifts = std::get<store::RangeResult>(answer->responses.front()).kvs;
  const auto shift = shifts.empty() ? std::nullopt : decode_shift(shifts.front().value);
  std::vector<std::string> names;
  if (!shift || !shift->is_open) return names;
  // Collect the locks held under the machine's lease. A lock's row has the format of a lease's row.
  for (const store::Kv& lock : std::get<store::RangeResult>(answer->responses.back()).kvs)
    if (const auto holder = decode_shift(lock.value); holder && holder->id == shift->id)
      names.push_back(lock.key.substr(keys::kLocks.size()));
  return names;
}

}  // namespace clus::model
