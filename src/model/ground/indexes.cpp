#include "model/ground/indexes.hpp"

#include <array>

#include "base/guid_text.hpp"
#include "base/numbers.hpp"
#include "base/text.hpp"
#include "model/catalog/dependency.hpp"
#include "model/catalog/names.hpp"
#include "model/ground/keys.hpp"

namespace clus::model {
namespace {

constexpr char kDrainedFrom[] = "drained from ";
constexpr std::size_t kLongestTerm = 3 * kMaxObjectName;  // longest indexed name, in UTF-8 bytes

template <ObjectKind Kind>
std::string keys_of_objects(std::string_view cluster_id) {
  return keys::reg_objects(cluster_id, Kind);
}

template <const char* Key>
std::string rows_of_expressions(std::string_view cluster_id) {
  return keys::reg_values(cluster_id, Key);
}

Terms name_terms(const Record& object) {
  const std::string name = object.text("Name");
  return name.empty() || name.size() > kLongestTerm ? Terms{} : Terms{fold_case(name)};
}

Terms owner_terms(const Record& group) { return {std::to_string(group.number(value::kOwner))}; }

Terms condition_terms(const Record& group) {
  Terms terms;
  if (group.big(value::kOnlineSince) == 0) terms.emplace_back(indexes::kNotOnline);
  if (group.number(value::kAway) != 0) terms.emplace_back(indexes::kAway);
  if (const std::uint32_t node = group.number(value::kDrainedFrom)) terms.push_back(indexes::drained_from(node));
  for (const std::string& node : group.list(value::kFailedOn)) terms.push_back(indexes::failed_on(stored_number(node)));
  return terms;
}

Terms group_type_terms(const Record& group) {
  const std::uint32_t type = group.number("GroupType");
  const bool is_indexed = type == kGroupTypeCore || type == kGroupTypeStorage || type == kGroupTypeSharedVolume;
  return is_indexed ? Terms{std::to_string(type)} : Terms{};
}

Terms weight_terms(const Record& node) { return node.number(kNodeWeight, 1) == 0 ? Terms{"0"} : Terms{}; }
Terms class_terms(const Record& group) { return group.list("AntiAffinityClassNames"); }
Terms resource_type_terms(const Record& resource) { return {fold_case(resource.text("Type"))}; }
Terms rule_terms(const Record& rule) { return rule.list("Groups"); }

Terms set_terms(const Record& set) {
  Terms terms = set.list("Contains");
  if (set.number("IsGlobal") != 0) terms.emplace_back(indexes::kGlobal);
  if (!set.list("CrossClusterProviders").empty()) terms.emplace_back(indexes::kWaitsElsewhere);
  return terms;
}

std::string keys_below_resources(std::string_view cluster_id) {
  return keys::reg_below_objects(cluster_id, ObjectKind::Resource);
}

Terms identity_terms(const Record& key) {
  Terms terms;
  if (!same_folded(key.name, "Parameters")) return terms;
  for (const char* property : {"Name", "DnsName"})
    if (std::string name = netbios_name(key.text(property)); !name.empty()) terms.push_back(std::move(name));
  for (const char* property : {"DiskIdGuid", "VmID"})
    if (const auto guid = plain_guid(key.text(property))) terms.push_back(*guid);
  if (const std::string path = key.text("DiskPath"); !path.empty()) terms.push_back(fold_case(path));
  if (const std::uint32_t signature = key.number("DiskSignature")) terms.push_back(std::to_string(signature));
  return terms;
}

// Returns the index terms of a dependency expression's row: the IDs of its providers. Returns none if the value's name
// is too long for an object ID, which keeps index keys short.
Terms provider_terms(const Record& row) {
  constexpr std::size_t kLongestId = 64;
  if (row.values.empty() || row.values.front().name.size() > kLongestId) return {};
  return names_in(parse_dependency(row.text(row.values.front().name)).value_or(Dependency()));
}

}  // namespace

std::string Index::entries(std::string_view cluster_id) const { return keys::all_of_cluster(cluster_id) + name + '/'; }

std::string Index::entries(std::string_view cluster_id, std::string_view term) const {
  constexpr std::size_t kLongestFolded = 2 * kLongestTerm;  // case folding may lengthen a name
  return entries(cluster_id).append(term.substr(0, kLongestFolded)) + '\0';
}

std::string Index::counts(std::string_view cluster_id) const { return keys::all_of_cluster(cluster_id) + name + '#'; }

namespace indexes {

const Index kByOwner{"index/owner", keys::run_groups, owner_terms, true};
const Index kByCondition{"index/condition", keys::run_groups, condition_terms};
const Index kWeightlessNodes{"index/weight", keys_of_objects<ObjectKind::Node>, weight_terms};
const Index kGroupsByType{"index/group type", keys_of_objects<ObjectKind::Group>, group_type_terms};
const Index kGroupsByClass{"index/class", keys_of_objects<ObjectKind::Group>, class_terms};
const Index kResourcesByType{"index/type", keys_of_objects<ObjectKind::Resource>, resource_type_terms};
const Index kRulesByGroup{"index/rule", keys_of_objects<ObjectKind::AffinityRule>, rule_terms};
const Index kSetsByGroup{"index/set", keys_of_objects<ObjectKind::GroupSet>, set_terms};
const Index kParametersByIdentity{"index/identity", keys_below_resources, identity_terms};
const Index kResourcesByProvider{"index/provider", rows_of_expressions<kResourceDependencies>, provider_terms};
const Index kGroupsByProvider{"index/group provider", rows_of_expressions<kGroupDependencies>, provider_terms};

std::span<const Index* const> rebuilt() {
  static constexpr std::array kAll{&kWeightlessNodes, &kSetsByGroup,         &kRulesByGroup,        &kGroupsByProvider,
                                   &kByOwner,         &kByCondition,         &kGroupsByType,        &kGroupsByClass,
                                   &kResourcesByType, &kResourcesByProvider, &kParametersByIdentity};
  return kAll;
}

std::span<const Index> of_names() {
  static constexpr std::array kAll{
      Index{"called/GROUPS", keys_of_objects<ObjectKind::Group>, name_terms},
      Index{"called/RESOURCES", keys_of_objects<ObjectKind::Resource>, name_terms},
      Index{"called/NETWORKS", keys_of_objects<ObjectKind::Network>, name_terms},
      Index{"called/NETWORKINTERFACES", keys_of_objects<ObjectKind::Interface>, name_terms},
      Index{"called/GROUPSETS", keys_of_objects<ObjectKind::GroupSet>, name_terms},
      Index{"called/AFFINITYRULES", keys_of_objects<ObjectKind::AffinityRule>, name_terms}};
  return kAll;
}

const Index* by_name(ObjectKind kind) {
  for (const Index& index : of_names())
    if (const std::string_view name = index.name; name.substr(name.find('/') + 1) == folded_holder(kind)) return &index;
  return nullptr;
}

std::string drained_from(std::uint32_t node) { return kDrainedFrom + std::to_string(node); }
std::string of_drained_groups(std::string_view cluster_id) { return kByCondition.entries(cluster_id) + kDrainedFrom; }
std::string failed_on(std::uint32_t node) { return "failed on " + std::to_string(node); }

}  // namespace indexes
}  // namespace clus::model
