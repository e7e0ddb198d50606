// Commands that change one group set, one affinity rule, or the dependencies of one group.
#include <algorithm>

#include "../messages.hpp"
#include "../suggest.hpp"
#include "actions.hpp"
#include "arguments.hpp"
#include "beyond_api.hpp"
#include "difference.hpp"
#include "ordering.hpp"
#include "settings.hpp"
#include "survey.hpp"

namespace clusctl::file {
namespace {

// Returns the cluster's spelling of a set's or rule's name, or "" if `known` lacks the name.
std::string spelled_as_in(const Names& known, const std::string& name) {
  const auto found = std::ranges::find_if(known, [&](const std::string& each) { return same_name(each, name); });
  return found == known.end() ? std::string() : *found;
}

std::string existing(const Names& known, Sort sort, const std::string& name) {
  std::string found = spelled_as_in(known, name);
  if (!found.empty()) return found;
  throw Failure{
      kFailed, std::string("There is no ") + noun_of(sort) + " \"" + name + '"' + did_you_mean(name, known), {}};
}

Names sorted_once(Names names) {
  std::ranges::sort(names);
  names.erase(std::unique(names.begin(), names.end()), names.end());
  return names;
}

Names needed_sets_of(const Call& call, HCLUSTER cluster) {
  Names sets = call.texts("--needs-set");
  const Names known = sets.empty() ? Names() : names_of_sets(cluster);
  for (std::string& each : sets) each = existing(known, Sort::Set, each);
  return sorted_once(std::move(sets));
}

// Returns the set or rule that the command's name, --group and --set describe.
Object described_by(const Call& call, HCLUSTER cluster, Sort sort) {
  Object object{sort, call.word(0)};
  for (const Handle& group : open_listed(cluster, Kind::Group, call.texts("--group")))
    object.members.push_back(group.name());
  object.members = sorted_once(std::move(object.members));
  for (const std::string& word : call.texts("--set")) {
    Setting setting = setting_of_json(call, word);
    if (const Rejection objection = judge(object, Scope::Common, setting); !objection.what.empty())
      throw Failure{kFailed, setting.name + " " + objection.what, {}};
    put(object.common, std::move(setting));
  }
  drop_defaults(object);
  return object;
}

void send_properties(const Opened& opened, const Object& wanted, const Object& present) {
  const std::vector<Setting> changed = settings_to_send(wanted.common, present.common);
  if (!changed.empty()) check(opened.send(CLCTL_SET_COMMON_PROPERTIES, property_list_of(changed)));
}

void change_set(HCLUSTER cluster, const Object& wanted, const Object& present) {
  const Opened opened(cluster, Sort::Set, wanted.name);
  const bool has_other_providers = wanted.needed_sets != present.needed_sets;
  if (has_other_providers && !present.needed_sets.empty()) set_providers(cluster, wanted, {});
  remove_from_sets(cluster, missing_in(wanted.members, present.members));
  send_properties(opened, wanted, present);
  for (const std::string& group : missing_in(present.members, wanted.members)) add_to_set(opened, group);
  if (has_other_providers) set_providers(cluster, wanted, wanted);
}

void erase_set(HCLUSTER cluster, const std::string& name) {
  change_set(cluster, {Sort::Set, name}, survey_set(cluster, name));
  check(CLUS_NEWER_FUNCTION(DeleteClusterGroupSet)(Opened(cluster, Sort::Set, name).set()));
}

}  // namespace

int set_group_needs(const Call& call) {
  const Handle cluster = open_own_cluster(call.cluster);
  Object group{Sort::Group, call.word(0)};
  group.needed_groups.assign(call.words.begin() + 1, call.words.end());
  group.needed_sets = needed_sets_of(call, cluster.cluster());
  set_providers(cluster.cluster(), group, group);
  return kDone;
}

int define_set(const Call& call) {
  const Handle opened = open_own_cluster(call.cluster);
  const HCLUSTER cluster = opened.cluster();
  Object set = described_by(call, cluster, Sort::Set);
  set.needed_sets = needed_sets_of(call, cluster);
  const bool is_new = spelled_as_in(names_of_sets(cluster), set.name).empty();
  if (is_new) create_set(cluster, set.name);
  const Object before = survey_set(cluster, set.name);
  try {
    change_set(cluster, set, before);
  } catch (const Failure&) {
    try {
      if (is_new)
        erase_set(cluster, set.name);
      else
        change_set(cluster, before, survey_set(cluster, set.name));
    } catch (const Failure& failed) {
      warn("The set could not be restored. " + failed.text);
    }
    throw;
  }
  return kDone;
}

int delete_set(const Call& call) {
  const Handle opened = open_own_cluster(call.cluster);
  const HCLUSTER cluster = opened.cluster();
  const std::string name = existing(names_of_sets(cluster), Sort::Set, call.word(0));
  // DeleteClusterGroupSet refuses a set with dependents, but only once the set has lost its groups.
  const Names dependents = BeyondApi(name_of(cluster)).dependents_of_set(Opened(cluster, Sort::Set, name).id());
  if (!dependents.empty())
    throw Failure{kFailed, '"' + dependents.front() + "\" depends on this set.", "Change that first."};
  erase_set(cluster, name);
  return kDone;
}

int define_rule(const Call& call) {
  if (!call.has("--type")) throw WrongUsage{"--type is missing", call.command->words};
  const Handle opened = open_own_cluster(call.cluster);
  const HCLUSTER cluster = opened.cluster();
  Object rule = described_by(call, cluster, Sort::Rule), before;
  rule.type = canonical_argument(Sort::Rule, "type", call.text("--type"));
  if (!spelled_as_in(names_of_rules(cluster), rule.name).empty()) {
    before = survey_rule(cluster, rule.name);
    rule.present = &before;
  }
  for (const std::string& group : missing_in(rule.members, before.members)) remove_from_rule(cluster, rule.name, group);
  make_rule(cluster, rule);
  send_properties(Opened(cluster, Sort::Rule, rule.name), rule, before);
  for (const std::string& group : missing_in(before.members, rule.members)) add_to_rule(cluster, rule.name, group);
  return kDone;
}

int delete_rule(const Call& call) {
  const Handle cluster = open_own_cluster(call.cluster);
  const std::string name = existing(names_of_rules(cluster.cluster()), Sort::Rule, call.word(0));
  check(CLUS_NEWER_FUNCTION(ClusterRemoveAffinityRule)(cluster.cluster(), wide(name).c_str()));
  return kDone;
}

}  // namespace clusctl::file
