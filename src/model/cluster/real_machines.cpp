#include "model/cluster/real_machines.hpp"

#include <algorithm>

#include "base/cause.hpp"
#include "base/format.hpp"
#include "model/ground/keys.hpp"
#include "model/ground/look.hpp"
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
  std::vector<std::string> reasons;
  const Status read = inspect(context, {}, [&](Transaction& tx) -> Status {
    reasons.clear();
    for (const auto& [key, arrived] : tx.list(keys::arrived("")))
      if (const std::string why = why_outdated(arrived.name, alive_in(arrived).version); !why.empty())
        reasons.push_back(why);
    return {};
  });
  return !read || reasons.empty() ? read : cause::tell(Error::IncompatibleVersions, joined(reasons, " "));
}

Rejection objection_to_joining(Context context, const std::string& machine) {
  Rejection objection;
  const auto judge = [&](Transaction& tx) -> Rejection {
    const Record arrived = tx.read(keys::arrived(machine)).value_or(Record{});
    if (const std::string why = why_outdated(machine, alive_in(arrived).version); !why.empty())
      return {Error::IncompatibleVersions, why};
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
