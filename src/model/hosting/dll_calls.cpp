#include "model/hosting/dll_calls.hpp"

#include "base/cause.hpp"
#include "model/catalog/common_properties.hpp"
#include "model/ground/look.hpp"
#include "model/state/groups/group_rows.hpp"
#include "model/state/nodes/node_rows.hpp"
#include "model/state/nodes/shifts.hpp"
#include "model/state/refusals.hpp"
#include "model/state/resources/dll_rows.hpp"
#include "model/state/standing.hpp"

namespace clus::model {
namespace {

namespace of_call {
constexpr char kResource[] = "Resource", kType[] = "Type", kCode[] = "Code", kBytes[] = "Bytes", kRoom[] = "Room";
constexpr char kReached[] = "Reached", kWhy[] = "Why";
}  // namespace of_call

std::string bytes_in_call(const Record& row) {
  const Value* const bytes = row.find(of_call::kBytes);
  return bytes != nullptr ? bytes->data : std::string();
}

// Fills in the call's resource type and, for a resource, its owner node. Returns the DeadlockTimeout.
Result<Millis> address_call(Transaction& tx, const std::string& cluster_id, DllCall& call) {
  if (call.resource_id.empty()) {
    const auto type = tx.read(keys::reg_object(cluster_id, ObjectKind::ResourceType, call.type));
    if (!type) return Error::ResourceTypeNotFound;
    call.type = type->name;
    return Millis{number_of(*type, ObjectKind::ResourceType, "DeadlockTimeout")};
  }
  const auto key = tx.read(keys::reg_resource(cluster_id, call.resource_id));
  const auto row = tx.read(keys::run_resource(cluster_id, call.resource_id));
  if (!key || !row) return refusal::kResourceGone;
  call.type = key->text("Type");
  call.node = read_place(tx.read(keys::run_group(cluster_id, row->text(value::kGroup))).value_or(Record{})).owner();
  return Millis{number_of(*key, ObjectKind::Resource, "DeadlockTimeout")};
}

Status check_somebody_replies(Transaction& tx, const std::string& cluster_id, const Record& cluster,
                              const DllCall& call) {
  if (!is_real(cluster) && cluster.text(kSupervisor).empty()) return cause::keep(kNoDll, why_without_dll(call.type));
  const std::string node = tx.read(keys::reg(cluster_id, node_path(call.node))).value_or(Record{}).text("NodeName");
  const auto row = tx.read(keys::run_node(cluster_id, call.node));
  if (!row || state_of(*row) != NodeState::Up)
    return cause::keep(Error::HostNodeNotAvailable,
                       "The resource DLL must run on node " + node + ", which is down. Bring it up first.");
  if (!is_real(cluster) || shift_of(tx, node)) return {};
  return cause::keep(kNoDll, "No resource DLL is in the allowlist of " + node + ". To allow one, run as root on " +
                                 node + ": clusnode allow --resource-dll TYPE=FILE");
}

// Overwrites a stored control code request with `row`, or erases it if `row` is null. Skips the disk sync, because no
// caller survives a power failure.
Status change_call(Context context, const std::string& cluster_id, const std::string& key, const Record* row) {
  return run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    if (!tx.exists(key)) return {};
    tx.leave_durability_to_later();
    if (row != nullptr)
      tx.write(key, *row);
    else
      tx.erase(key);
    return {};
  });
}

}  // namespace

Result<bool> is_run_by_dll(Context context, const std::string& cluster_id, const std::string& resource_id) {
  return look<bool>(context, cluster_id, [&](Transaction& tx) -> Result<bool> {
    const auto key = tx.read(keys::reg_resource(cluster_id, resource_id));
    return key && is_among(tx.read(keys::cluster(cluster_id)).value_or(Record{}).list(kDllTypes), key->text("Type"));
  });
}

Result<Millis> post_call(Context context, const std::string& cluster_id, const std::string& key, DllCall& call) {
  Millis limit_ms = 0;
  const Status posted = run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    const auto cluster = complete_cluster(tx, cluster_id);
    const auto limit = cluster ? address_call(tx, cluster_id, call) : cluster.error();
    if (!limit) return limit.error();
    if (const Status heard = check_somebody_replies(tx, cluster_id, *cluster, call); !heard) return heard;
    limit_ms = *limit;
    Record row;
    put_text(row, of_call::kResource, call.resource_id);
    row.set_text(of_call::kType, call.type);
    row.set_number(value::kNode, call.node);
    row.set_number(of_call::kCode, call.code);
    row.set(of_call::kBytes, ValueType::Binary, call.input);
    row.set_number(of_call::kRoom, call.room);
    tx.leave_durability_to_later();
    tx.write(key, row);
    return {};
  });
  if (!posted) return posted.error();
  return limit_ms;
}

Status reply_to_call(Context context, const std::string& cluster_id, const std::string& key, const DllReply& reply) {
  Record row;
  row.set_number(of_call::kReached, reply.has_reached_dll ? 1 : 0);
  row.set_number(value::kStatus, to_win32(reply.status));
  put_text(row, of_call::kWhy, reply.why);
  row.set(of_call::kBytes, ValueType::Binary, reply.output);
  row.set_number(of_call::kRoom, reply.needed);
  const Status replied = change_call(context, cluster_id, key, &row);
  return replied ? erase_call(context, cluster_id, key) : replied;
}

Status erase_call(Context context, const std::string& cluster_id, const std::string& key) {
  return change_call(context, cluster_id, key, nullptr);
}

std::optional<DllCall> call_in(const Record& row) {
  if (row.find(of_call::kCode) == nullptr) return std::nullopt;
  return DllCall{row.text(of_call::kResource), row.text(of_call::kType), row.number(value::kNode),
                 row.number(of_call::kCode),   bytes_in_call(row),       row.number(of_call::kRoom)};
}

std::optional<DllReply> reply_in(const Record& row) {
  if (row.find(of_call::kReached) == nullptr) return std::nullopt;
  return DllReply{row.number(of_call::kReached) != 0, from_win32(row.number(value::kStatus)), row.text(of_call::kWhy),
                  bytes_in_call(row), row.number(of_call::kRoom)};
}

}  // namespace clus::model
