#include "ordering.hpp"

#include <set>

#include "client/any_order.hpp"
#include "difference.hpp"
#include "format.hpp"
#include "model/catalog/dependency.hpp"
#include "values.hpp"

namespace clusctl::file {

Names missing_in(const Names& others, const Names& some) {
  const std::set<std::string> known(others.begin(), others.end());
  Names missing = some;
  std::erase_if(missing, [&](const std::string& name) { return known.contains(name); });
  return missing;
}

void set_providers(HCLUSTER cluster, const Object& dependent, const Object& providers) {
  Needs ids;
  for (const std::string& name : providers.needed_groups)
    ids.push_back({Opened(cluster, Sort::Group, name).ask_text(CLCTL_GET_ID)});
  for (const std::string& name : providers.needed_sets)
    ids.push_back({Opened(cluster, Sort::Set, name).ask_text(CLCTL_GET_ID)});
  const Wide expression = wide(clus::model::format_dependency(ids));
  const Opened opened(cluster, dependent.sort, dependent.name);
  const DWORD result =
      dependent.sort == Sort::Set
          ? CLUS_FIND_FUNCTION(SetClusterGroupSetDependencyExpression)(opened.set(), expression.c_str())
          : CLUS_FIND_FUNCTION(SetGroupDependencyExpression)(opened.group(), expression.c_str());
  if (result == ERROR_INVALID_PARAMETER)
    throw failure(
        result, "Groups and sets cannot have circular dependencies, and a global set can depend only on global sets.");
  check(result);
}

void create_set(HCLUSTER cluster, const std::string& name) {
  const auto close = CLUS_NEWER_FUNCTION(CloseClusterGroupSet);
  owned(CLUS_NEWER_FUNCTION(CreateClusterGroupSet)(cluster, wide(name).c_str()), close);
}

void add_to_set(const Opened& set, const std::string& group) {
  check(CLUS_NEWER_FUNCTION(ClusterAddGroupToGroupSet)(set.set(), open_group(set.cluster(), group).group()));
}

void remove_from_sets(HCLUSTER cluster, const Names& groups,
                      const std::function<void(const std::string& group, DWORD result)>& on_result) {
  check(clus::client::in_any_order(groups, ERROR_CIRCULAR_DEPENDENCY, [&](const std::string& group) {
    const DWORD result = CLUS_NEWER_FUNCTION(ClusterRemoveGroupFromGroupSet)(open_group(cluster, group).group());
    if (on_result) on_result(group, result);
    return result;
  }));
}

void make_rule(HCLUSTER cluster, const Object& rule) {
  const std::uint32_t type = rule_type_number(rule.type);
  if (!rule.present) {
    check(CLUS_NEWER_FUNCTION(ClusterCreateAffinityRule)(cluster, wide(rule.name).c_str(),
                                                         static_cast<CLUS_AFFINITY_RULE_TYPE>(type)));
  } else if (differs(rule, "type")) {
    check(Opened(cluster, Sort::Rule, rule.name)
              .send(CLCTL_SET_COMMON_PROPERTIES, property_list_of({number_setting("RuleType", type)})));
  }
}

void add_to_rule(HCLUSTER cluster, const std::string& rule, const std::string& group) {
  check(CLUS_NEWER_FUNCTION(ClusterAddGroupToAffinityRule)(cluster, wide(rule).c_str(),
                                                           open_group(cluster, group).group()));
}

void remove_from_rule(HCLUSTER cluster, const std::string& rule, const std::string& group) {
  check(CLUS_NEWER_FUNCTION(ClusterRemoveGroupFromAffinityRule)(cluster, wide(rule).c_str(),
                                                                open_group(cluster, group).group()));
}

}  // namespace clusctl::file
