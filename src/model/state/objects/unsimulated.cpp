#include "model/state/objects/unsimulated.hpp"

#include "model/catalog/common_properties.hpp"

namespace clus::model {
namespace {

struct Unsimulated {
  ObjectKind kind{};
  const char* name{};
  const char* why{};
  bool is_zero_true = false;  // the value 0 matches the simulated behaviour, and so needs no warning
};

constexpr char kNoSites[] = "sites decide neither votes nor owners";
constexpr char kNoBalancing[] = "groups never move to balance the load";
constexpr char kNoPreemption[] = "no group is stopped to make room for another";
constexpr char kPlainPlacement[] = "only owner lists, affinity and the number of groups select a node";
constexpr char kPlainStart[] = "groups return to their persistent state as soon as there is quorum";

constexpr Unsimulated kUnsimulated[] = {
    {ObjectKind::Cluster, "PreferredSite", kNoSites},
    {ObjectKind::Cluster, "AutoAssignNodeSite", "a node is assigned to the site of its subnet in any case"},
    {ObjectKind::Cluster, "AutoBalancerMode", kNoBalancing, true},
    {ObjectKind::Cluster, "AutoBalancerLevel", kNoBalancing},
    {ObjectKind::Cluster, "MinimumPreemptorPriority", kNoPreemption},
    {ObjectKind::Cluster, "MinimumNeverPreemptPriority", kNoPreemption, true},
    {ObjectKind::Cluster, "PlacementOptions", kPlainPlacement},
    {ObjectKind::Cluster, "ClusterGroupWaitDelay", kPlainStart, true},
    {ObjectKind::Cluster, "IgnorePersistentStateOnStartup", kPlainStart},
    {ObjectKind::Cluster, "DrainOnShutdown", "every role leaves a node that shuts down"},
    {ObjectKind::Cluster, "GroupDependencyTimeout", "a group waits for its providers without a time limit"},
    {ObjectKind::Cluster, "WitnessRestartInterval", "a failed witness is retried after its RetryPeriodOnFailure"},
    {ObjectKind::Group, "PreferredSite", kNoSites},
    {ObjectKind::Group, "PlacementOptions", kPlainPlacement},
    {ObjectKind::Group, "DefaultOwner", kPlainPlacement},
    {ObjectKind::Group, "ColdStartSetting", kPlainStart},
    {ObjectKind::Group, "GroupStartDelay", kPlainStart},
    {ObjectKind::GroupSet, "ReserveSpareNode", kPlainPlacement},
};

bool makes_difference(const Unsimulated& it, const Record& key) {
  const Property& property = *find_property(common_properties(it.kind), it.name);
  if (property.format == Format::Text) return !key.text(it.name).empty();
  if (property.format == Format::TextList) return !key.list(it.name).empty();
  const std::uint32_t number = key.number(it.name);
  return number != property.fallback && (number != 0 || !it.is_zero_true);
}

}  // namespace

void advise_of_unsimulated(const Warnings& warnings, ObjectKind kind, const Record& before, const Record& after) {
  for (const Unsimulated& each : kUnsimulated) {
    const Value* const value = each.kind == kind ? after.find(each.name) : nullptr;
    if (!value || !makes_difference(each, after)) continue;
    if (const Value* const old = before.find(each.name); !old || old->data != value->data)
      warnings.advise_of_no_effect(std::string("The property ") + each.name, each.why);
  }
}

}  // namespace clus::model
