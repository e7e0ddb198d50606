#include "model/hosting/migration.hpp"

#include <utility>

#include "failover/needs.hpp"
#include "model/catalog/common_properties.hpp"
#include "model/catalog/private_properties.hpp"
#include "model/catalog/standard_types.hpp"
#include "model/ground/keys.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/objects/private_values.hpp"

namespace clus::model {
namespace {

// Returns a numeric private property of a virtual machine or its resource type, or the property's default.
std::uint32_t move_setting(Transaction& tx, const std::string& cluster_id, ObjectKind kind, const std::string& id,
                           const char* name) {
  const Record key = tx.read(keys::reg_object(cluster_id, kind, id)).value_or(Record{});
  const Record stored = tx.read(keys::reg(cluster_id, parameters_path(kind, id))).value_or(Record{});
  const PrivateValues values(tx, cluster_id, kind, key);
  const Property* const property = find_property(values.properties(), name);
  return property ? Record{{}, {values.value(*property, stored.find(name))}}.number(name) : 0;
}

// Returns whether the virtual machine migrates live: by request, or else by DefaultMoveType or MoveTypeThreshold.
bool moves_live(Transaction& tx, const std::string& cluster_id, const failover::Group& group,
                const failover::Resource& machine) {
  if (group.place.memory().reason == failover::MoveReason::Migration) return true;
  const std::uint32_t type = move_setting(tx, cluster_id, ObjectKind::Resource, machine.id, "DefaultMoveType");
  if (type != failover::kUnlimited) return type == kLiveMigration;
  return group.priority >= move_setting(tx, cluster_id, ObjectKind::ResourceType, machine.type, "MoveTypeThreshold");
}

}  // namespace

std::optional<failover::FailedMigration> try_migration(Transaction& tx, const std::string& cluster_id,
                                                       Dispatch& dispatch, const failover::Group& group,
                                                       const failover::World& world) {
  const failover::Node* const target = world.find(group.place.target());
  for (std::size_t i = 0; target && i < group.resources.size(); ++i) {
    const failover::Resource& machine = group.resources[i];
    if (machine.state != ResourceState::Online || !same_name(machine.type, kVirtualMachineTypeName)) continue;
    if (!moves_live(tx, cluster_id, group, machine)) continue;
    for (const std::size_t part : failover::with_needs(group, i))
      if (failover::Report failure = dispatch.migrate(group, group.resources[part], *target);
          failure.status != Error::None)
        return failover::FailedMigration{machine.name, target->number, failure.status, world.now_ms,
                                         std::move(failure.why)};
  }
  return std::nullopt;
}

}  // namespace clus::model
