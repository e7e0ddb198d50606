#include "model/state/objects/private_values.hpp"

#include "model/catalog/common_properties.hpp"
#include "model/catalog/names.hpp"
#include "model/catalog/private_properties.hpp"
#include "model/ground/keys.hpp"
#include "model/state/computers/directory.hpp"
#include "model/state/groups/group_rows.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/resources/real_rows.hpp"
#include "model/state/resources/virtual_disks.hpp"

namespace clus::model {
namespace {

bool is_resource_online(Transaction& tx, const std::string& cluster_id, const std::string& resource_id) {
  const Record row = tx.read(keys::run_resource(cluster_id, resource_id)).value_or(Record{});
  return static_cast<ResourceState>(row.number(value::kState)) == ResourceState::Online;
}

// Returns the registration status of a network name: 0 (success) while the resource is online, and otherwise
// 0xFFFFFFFF.
std::uint32_t registration_status(Transaction& tx, const std::string& cluster_id, const std::string& resource_id) {
  return is_resource_online(tx, cluster_id, resource_id) ? 0 : 0xFFFF'FFFF;
}

// In a virtual machine's run-time row: 1 if its last stop has saved it, and 0 if not. The value may be missing.
constexpr char kWasSaved[] = "WasSaved";

bool saves_at_stop(Transaction& tx, const std::string& cluster_id, const std::string& resource_id) {
  constexpr std::uint32_t kSave = 1;
  const auto parameters = tx.read(keys::reg(cluster_id, parameters_path(ObjectKind::Resource, resource_id)));
  return parameters.value_or(Record{}).number("OfflineAction", kSave) == kSave;
}

// Returns the VmState property, in Hyper-V's numbering. Source: Microsoft, "VmState" and "OfflineAction".
std::uint32_t virtual_machine_state(Transaction& tx, const std::string& cluster_id, const std::string& resource_id) {
  constexpr std::uint32_t kRunning = 2, kOff = 3, kSaved = 32'769;
  const Record row = tx.read(keys::run_resource(cluster_id, resource_id)).value_or(Record{});
  const auto state = static_cast<ResourceState>(row.number(value::kState));
  if (state != ResourceState::Offline) return state == ResourceState::Online ? kRunning : kOff;
  if (row.find(kWasSaved)) return row.number(kWasSaved) != 0 ? kSaved : kOff;
  return row.find(value::kStateSince) && saves_at_stop(tx, cluster_id, resource_id) ? kSaved : kOff;
}

std::uint32_t migration_failure(Transaction& tx, const std::string& cluster_id, const std::string& resource_id) {
  const std::string group = tx.read(keys::run_resource(cluster_id, resource_id)).value_or(Record{}).text(value::kGroup);
  return to_win32(failed_migration_in(tx.read(keys::run_group(cluster_id, group)).value_or(Record{})).status);
}

// Returns the StatusDNS property. For an online name in a real cluster, this is the stored result of its DNS
// registration.
std::uint32_t dns_status(Transaction& tx, const std::string& cluster_id, const std::string& resource_id) {
  const std::uint32_t status = registration_status(tx, cluster_id, resource_id);
  return status != 0 ? status : dns_status_in(tx.read(keys::run_resource(cluster_id, resource_id)).value_or(Record{}));
}

struct StateProperty {
  const char* name;
  std::uint32_t (*compute)(Transaction& tx, const std::string& cluster_id, const std::string& resource_id);
};

constexpr StateProperty kStateProperties[] = {
    {kMaintenanceMode, maintenance_mode},    {kStatusDns, dns_status},
    {"StatusKerberos", registration_status}, {"StatusNetBIOS", registration_status},
    {"VmState", virtual_machine_state},      {"MigrationFailureReason", migration_failure},
};

const StateProperty* find_state_property(std::string_view name) {
  for (const StateProperty& each : kStateProperties)
    if (same_name(each.name, name)) return &each;
  return nullptr;
}

}  // namespace

bool tells_state(std::string_view property) { return find_state_property(property) != nullptr; }

PrivateValues::PrivateValues(Transaction& tx, const std::string& cluster_id, ObjectKind kind, const Record& key)
    : tx_(tx),
      cluster_id_(cluster_id),
      id_(key.name),
      type_(kind == ObjectKind::Resource ? key.text("Type") : std::string()),
      properties_(kind == ObjectKind::ResourceType ? private_properties_of_type(id_) : private_properties(type_)) {}

Value PrivateValues::value(const Property& property, const Value* stored) const {
  if (const StateProperty* state = find_state_property(property.name)) {
    Record computed;
    computed.set_number(property.name, state->compute(tx_, cluster_id_, id_));
    return std::move(computed.values.front());
  }
  if (stored) return *stored;
  auto of_type = inherited(property);
  return of_type ? *std::move(of_type) : default_value(property);
}

std::optional<Value> PrivateValues::inherited(const Property& property) const {
  if (same_name(property.name, "DnsSuffix")) {
    Record computed;
    computed.set_text(property.name, tx_.read(keys::reg(cluster_id_, "")).value_or(Record{}).text(kDnsDomain));
    return std::move(computed.values.front());
  }
  if (const bool is_guid = same_name(property.name, "ObjectGUID"); is_guid || same_name(property.name, "CreatingDC")) {
    const Record root = tx_.read(keys::reg(cluster_id_, "")).value_or(Record{});
    const std::string guid = root.text("ClusterNameResource") == id_ ? account_guid(tx_, cluster_id_) : std::string();
    if (guid.empty()) return std::nullopt;
    Record computed;
    computed.set_text(property.name, is_guid ? guid : "\\\\" + qualified_name("DC1", root.text(kDnsDomain)));
    return std::move(computed.values.front());
  }
  if (!find_property(private_properties_of_type(type_), property.name)) return std::nullopt;
  const auto of_type = tx_.read(keys::reg(cluster_id_, parameters_path(ObjectKind::ResourceType, type_)));
  const Value* set = of_type ? of_type->find(property.name) : nullptr;
  if (!set || set->type != type_of(property.format)) return std::nullopt;
  if (set->type == ValueType::Number && set->data.size() != sizeof(std::uint32_t)) return std::nullopt;
  return Value{property.name, set->type, set->data};
}

void record_stop_of_machine(Transaction& tx, const std::string& cluster_id, const failover::Resource& resource,
                            ResourceState before, Record& row) {
  if (resource.state == before || !same_name(resource.type, "Virtual Machine")) return;
  const bool has_run = before == ResourceState::Online || before == ResourceState::OfflinePending;
  if (resource.state == ResourceState::Offline)
    row.set_number(kWasSaved, has_run && saves_at_stop(tx, cluster_id, resource.id) ? 1 : 0);
  else
    row.remove(kWasSaved);
}

}  // namespace clus::model
