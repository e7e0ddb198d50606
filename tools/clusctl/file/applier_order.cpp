// The Applier's steps for group sets, affinity rules and dependencies between groups.
#include <algorithm>
#include <exception>

#include "applier.hpp"
#include "client/any_order.hpp"
#include "difference.hpp"
#include "format.hpp"
#include "model/dependency.hpp"
#include "property_list/property_list.hpp"

namespace clusctl::file {
namespace {

bool has_other_providers(const Object& object) { return differs(object, "needs") || differs(object, "needsSets"); }

// Makes the group or set `dependent` depend on the groups and sets that `providers` lists as needed.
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

void remove_from_rule(HCLUSTER cluster, const Object& rule, const Handle& group) {
  check(CLUS_FIND_FUNCTION(ClusterRemoveGroupFromAffinityRule)(cluster, wide(rule.name).c_str(), group.group()));
}

// Returns the names in `some` that are not in `others`. Both lists must be sorted.
Names missing_in(const Names& others, const Names& some) {
  Names missing;
  std::set_difference(some.begin(), some.end(), others.begin(), others.end(), std::back_inserter(missing));
  return missing;
}

}  // namespace

void Applier::release_order() {
  const Object none;
  // Pairs of an existing object and its desired state, which is `none` if the object is deleted.
  std::vector<std::pair<const Object*, const Object*>> changed;
  for (const Object* gone : left_over_) changed.emplace_back(gone, &none);
  for (const Objects* all : {&wanted_.groups, &wanted_.sets, &wanted_.rules})
    for (const Object& each : *all)
      if (each.present) changed.emplace_back(each.present, &each);
  std::vector<std::pair<const Object*, std::string>> leaving;  // each set with a group that leaves it
  for (const auto& [old, wanted] : changed) {
    at(*old);
    const bool has_providers = !old->needed_groups.empty() || !old->needed_sets.empty();
    if (has_providers && (wanted == &none || has_other_providers(*wanted))) set_providers(cluster_, *old, none);
    for (const std::string& name : missing_in(wanted->members, old->members)) {
      if (old->sort == Sort::Set)
        leaving.emplace_back(old, name);
      else
        remove_from_rule(cluster_, *old, open_group(cluster_, name));
    }
  }
  check(clus::client::in_any_order(leaving, ERROR_CIRCULAR_DEPENDENCY, [&](const auto& each) {
    at(*each.first);
    return CLUS_FIND_FUNCTION(ClusterRemoveGroupFromGroupSet)(open_group(cluster_, each.second).group());
  }));
  for (const Object* gone : left_over_) {
    at(*gone);
    if (gone->sort == Sort::Set)
      check(CLUS_FIND_FUNCTION(DeleteClusterGroupSet)(Opened(cluster_, Sort::Set, gone->name).set()));
    if (gone->sort == Sort::Rule)
      check(CLUS_FIND_FUNCTION(ClusterRemoveAffinityRule)(cluster_, wide(gone->name).c_str()));
  }
}

// Temporarily removes groups from their affinity rules, so that a rule cannot block or undo a move while other members
// are still on their old nodes. A group without a "node" stays in a rule that does not change. set_order() adds the
// groups again.
void Applier::release_from_rules() {
  if (present_.is_real) return;  // a real cluster's affinity rules are never suspended
  const Index index(wanted_);
  for (const Object& rule : wanted_.rules) {
    if (!rule.present) continue;
    at(rule);
    const bool changes = differs(rule, "type") || differs(rule, "properties");
    for (const std::string& name : rule.members) {
      const Object& group = *index.find(Sort::Group, name);
      const bool is_placed = group.places.contains("node") || differs(group, "node");
      if (!std::ranges::binary_search(rule.present->members, name) || !(changes || is_placed) || !is_touched(group))
        continue;
      remove_from_rule(cluster_, rule, open_group(cluster_, name));
      released_[&rule].push_back(name);
    }
  }
}

void Applier::add_to_rule(const Object& rule, const std::string& group) {
  check(CLUS_FIND_FUNCTION(ClusterAddGroupToAffinityRule)(cluster_, wide(rule.name).c_str(),
                                                          open_group(cluster_, group).group()));
}

void Applier::set_order() {
  const auto new_members = [](const Object& each) {
    return missing_in(each.present ? each.present->members : Names(), each.members);
  };
  std::vector<const Object*> sets;
  for (const Object& set : wanted_.sets) {
    at(set);
    sets.push_back(&set);
    if (!set.present) {
      const auto close = CLUS_NEWER_FUNCTION(CloseClusterGroupSet);
      clus::client::owned(CLUS_NEWER_FUNCTION(CreateClusterGroupSet)(cluster_, wide(set.name).c_str()), close);
    }
  }
  // A set can become global only after its providers, and can stop being global only after its dependents.
  std::exception_ptr refusal;
  const auto configure = [&](const Object* set) -> DWORD {
    try {
      set_all(*set, set->name);
    } catch (const Failure& failed) {
      if (failed.code != ERROR_INVALID_PARAMETER) throw;
      refusal = std::current_exception();
      return ERROR_INVALID_PARAMETER;
    }
    at(*set, "groups");
    const Opened opened(cluster_, Sort::Set, set->name);
    for (const std::string& name : new_members(*set))
      check(CLUS_FIND_FUNCTION(ClusterAddGroupToGroupSet)(opened.set(), open_group(cluster_, name).group()));
    return ERROR_SUCCESS;
  };
  if (clus::client::in_any_order(sets, ERROR_INVALID_PARAMETER, configure) != ERROR_SUCCESS)
    std::rethrow_exception(refusal);
  for (const Object& rule : wanted_.rules) {
    at(rule);
    const Wide name = wide(rule.name);
    const std::uint32_t type = rule_type_number(rule.type);
    if (!rule.present) {
      check(CLUS_FIND_FUNCTION(ClusterCreateAffinityRule)(cluster_, name.c_str(),
                                                          static_cast<CLUS_AFFINITY_RULE_TYPE>(type)));
    } else if (differs(rule, "type")) {
      namespace list = clus::property_list;
      const list::ListedValue value{CLUSPROP_SYNTAX_LIST_VALUE_DWORD, list::number_bytes(type)};
      check(Opened(cluster_, Sort::Rule, rule.name)
                .send(CLCTL_SET_COMMON_PROPERTIES, list::write_property_list({{"RuleType", {value}}})));
    }
    set_all(rule, rule.name);
    at(rule, "groups");
    Names added = new_members(rule);
    std::ranges::copy(released_[&rule], std::back_inserter(added));
    for (const std::string& group : added) add_to_rule(rule, group);
  }
  for (const Objects* all : {&wanted_.sets, &wanted_.groups})
    for (const Object& each : *all) {
      if (!has_other_providers(each)) continue;
      at(each, each.needed_groups.empty() ? "needsSets" : "needs");
      set_providers(cluster_, each, each);
    }
}

}  // namespace clusctl::file
