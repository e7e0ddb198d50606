// Affinity rules.
#include "model/groups/affinity.hpp"

#include "api/edge/enumeration.hpp"
#include "api/edge/guard.hpp"
#include "api/edge/objects.hpp"
#include "api/edge/text_io.hpp"

using namespace clus;
using namespace clus::api;

namespace {

using failover::RuleType;

static_assert(static_cast<int>(RuleType::None) == CLUS_AFFINITY_RULE_NONE);
static_assert(static_cast<int>(RuleType::SameFaultDomain) == CLUS_AFFINITY_RULE_SAME_FAULT_DOMAIN);
static_assert(static_cast<int>(RuleType::SameNode) == CLUS_AFFINITY_RULE_SAME_NODE);
static_assert(static_cast<int>(RuleType::DifferentFaultDomain) == CLUS_AFFINITY_RULE_DIFFERENT_FAULT_DOMAIN);
static_assert(static_cast<int>(RuleType::DifferentNode) == CLUS_AFFINITY_RULE_DIFFERENT_NODE);

// A change of the cluster's rule that is called so.
template <class How>
DWORD change_rule(HCLUSTER hCluster, LPCWSTR name, How&& how) {
  return guard([&]() -> Status {
    const auto rule = read_text(name, kNameLimit);
    if (!rule) return rule.error();
    const auto cluster = standing(changeable_cluster(hCluster));
    if (!cluster) return cluster.error();
    return how(**cluster, *rule);
  });
}

DWORD change_group(HCLUSTER hCluster, LPCWSTR name, HGROUP hGroup,
                   Status (*how)(model::Context, const std::string&, const std::string&, const std::string&)) {
  return change_rule(hCluster, name, [&](const ClusterObject& cluster, const std::string& rule) -> Status {
    const auto group = changeable_object<GroupObject>(hGroup);
    if (!group) return group.error();
    if ((*group)->cluster->id() != cluster.id()) return Error::InvalidParameter;
    return how(cluster.model(), cluster.id(), rule, (*group)->id);
  });
}

}  // namespace

DWORD WINAPI ClusterCreateAffinityRule(HCLUSTER hCluster, LPCWSTR ruleName, CLUS_AFFINITY_RULE_TYPE ruleType) {
  return change_rule(hCluster, ruleName, [&](const ClusterObject& cluster, const std::string& rule) -> Status {
    const std::uint32_t type = number_of(ruleType);
    if (type > static_cast<std::uint32_t>(CLUS_AFFINITY_RULE_MAX)) return Error::InvalidParameter;
    return model::create_affinity_rule(cluster.model(), cluster.id(), rule, static_cast<RuleType>(type));
  });
}

DWORD WINAPI ClusterRemoveAffinityRule(HCLUSTER hCluster, LPCWSTR ruleName) {
  return change_rule(hCluster, ruleName, [](const ClusterObject& cluster, const std::string& rule) {
    return model::remove_affinity_rule(cluster.model(), cluster.id(), rule);
  });
}

DWORD WINAPI ClusterAddGroupToAffinityRule(HCLUSTER hCluster, LPCWSTR ruleName, HGROUP hGroup) {
  return change_group(hCluster, ruleName, hGroup, model::add_group_to_rule);
}

DWORD WINAPI ClusterRemoveGroupFromAffinityRule(HCLUSTER hCluster, LPCWSTR ruleName, HGROUP hGroup) {
  return change_group(hCluster, ruleName, hGroup, model::remove_group_from_rule);
}
