#include "merge.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "access.hpp"
#include "base/text.hpp"
#include "defaults.hpp"
#include "membership.hpp"
#include "merge_faults.hpp"
#include "model/catalog/standard_types.hpp"
#include "ordering.hpp"
#include "possible_owners.hpp"
#include "printing/text.hpp"
#include "settings.hpp"
#include "values.hpp"

namespace clusctl::file {
namespace {

bool is_core_group(const Object& group) {
  return group.sort == Sort::Group && (group.type == kCoreType || group.type == kStorageType);
}

class Merge {
 public:
  Merge(Object& wanted, const Object& present, Rest rest)
      : wanted_(wanted), present_(present), index_(present), rest_(rest) {}

  void run() {
    link_all();
    keep_rest();
    walk(wanted_, [&](Object& object, Object&) {
      if (object.present) keep_settings(object, *object.present);
    });
    keep_state_of_cluster();
    keep_volumes_of_rules();
    keep_order_of_sets();
    merge_membership(wanted_, present_);
    merge_access(wanted_, present_);
    for (Object& node : wanted_.nodes) fill_interfaces(node);
    fill_implied_properties(wanted_);
    normalize(wanted_);
    for (Objects* owned : {&wanted_.groups, &wanted_.volumes})
      for (Object& each : *owned) fill_place(each);
    check_ties();
    if (present_.is_real) check_for_real_cluster();
  }

 private:
  bool link(Object& object, const Object* found) {
    if (!found || !taken_.insert(found).second) return false;
    object.present = found;
    return true;
  }

  // Handles an existing object that must be recreated because its type or subnet changes. Throws a Mistake if that
  // would need --prune.
  void replace(const Object& object, const Object& found, const char* key, const std::string& old) {
    if (rest_ == Rest::Stays) {
      refuse(object.place_of(key), "is \"" + old + "\" in the cluster, and cannot change; with --prune the " +
                                       noun_of(found.sort) + " is deleted and recreated");
    }
  }

  // Matches a network to an existing one with the same subnet, which lets a file rename a network.
  void link_network(Object& network) {
    if (rest_ == Rest::IsOfCreate && !present_.is_real) return;
    const Object* namesake = named(present_.networks, network.name);
    if (namesake && namesake->subnet == network.subnet && link(network, namesake)) return;
    for (const Object& each : present_.networks)
      if (!namesake && each.subnet == network.subnet && !named(wanted_.networks, each.name) && link(network, &each))
        return;
    if (present_.is_real) {
      refuse(network.place,
             "a real cluster has the networks of its machines, and none of them is this one; "
             "\"clusctl export\" shows them, and without \"networks\" they are used as they are");
    }
    if (namesake) replace(network, *namesake, "subnet", namesake->subnet);
  }

  void link_all() {
    wanted_.present = &present_;
    wanted_.name = present_.name;
    for (Object& group : wanted_.groups)
      if (is_core_group(group)) link(group, group_of_type(present_, group.type));
    walk(wanted_, [&](Object& object, Object&) {
      if (object.sort == Sort::Network) return link_network(object);
      const Object* found = object.sort == Sort::Interface ? nullptr : index_.find(object.sort, object.name);
      if (object.present || !found || is_core_group(*found) != is_core_group(object)) return;
      const bool is_resource = object.sort == Sort::Resource || object.sort == Sort::Volume;
      if (is_resource && !clus::same_folded(found->type, object.type))
        return replace(object, *found, "type", found->type);
      link(object, found);
    });
  }

  // Returns a copy of an existing object, matched to the original and without its interfaces or resources.
  static Object kept(const Object& object) {
    Object copy = object;
    copy.present = &object;
    copy.interfaces.clear();
    copy.resources.clear();
    return copy;
  }

  void keep_if(bool stays, const Object& object, Objects& others) {
    if (stays && taken_.insert(&object).second) others.push_back(kept(object));
  }

  void keep_rest() {
    const bool stays = rest_ == Rest::Stays;
    const bool keeps_networks = stays || present_.is_real || (wanted_.networks.empty() && rest_ == Rest::Goes);
    for (const Object& each : present_.networks) keep_if(keeps_networks, each, wanted_.networks);
    if (wanted_.networks.empty() && !present_.is_real) wanted_.networks.push_back(default_network());
    for (const Object& each : present_.types)
      keep_if(stays || clus::model::find_standard_type(each.name), each, wanted_.types);
    for (const auto contents : {&Object::nodes, &Object::groups, &Object::volumes, &Object::sets, &Object::rules})
      for (const Object& each : present_.*contents) keep_if(stays, each, wanted_.*contents);
    for (const Object& group : present_.groups) {
      if (!is_core_group(group) || taken_.contains(&group)) continue;
      wanted_.groups.push_back({Sort::Group, group.name});
      wanted_.groups.back().type = group.type;
      link(wanted_.groups.back(), &group);
    }
    for (Object& group : wanted_.groups)
      if (group.present)
        for (const Object& each : group.present->resources)
          keep_if(stays || (keeps_quorum() && each.name == present_.witness), each, group.resources);
  }

  // Returns whether the quorum settings stay because the file has none. Even --prune keeps the "File Share Witness" of
  // a real cluster, because CreateCluster adds it.
  bool keeps_quorum() const {
    return (rest_ == Rest::Stays || (present_.is_real && present_.witness == "File Share Witness")) &&
           !wanted_.places.contains("quorum");
  }

  void keep_values(Settings& wanted, const Settings& present, bool all, std::string_view path = {}) const {
    for (const auto& [folded, setting] : present)
      if (all || is_secret(setting, path)) wanted.emplace(folded, setting);
  }

  // Copies the existing properties and registry values that stay although the file omits them. Secrets stay even with
  // --prune, because `export` omits them.
  void keep_settings(Object& object, const Object& present) const {
    keep_values(object.common, present.common, false);
    keep_values(object.own, present.own, false);
    // Keep a node's FaultDomain if the file omits it.
    if (const Setting* site = setting_in(present.common, "FaultDomain"))
      object.common.emplace(clus::fold_case(site->name), *site);
    // Without --prune, keep private properties that have no default, since a program or DLL may have stored them.
    for (const auto& [folded, setting] : present.own)
      if (rest_ == Rest::Stays && default_setting(object, Scope::Private, setting.name).data.empty())
        object.own.emplace(folded, setting);
    for (const auto& [folded, key] : present.registry) {
      if (rest_ == Rest::Stays) object.registry.emplace(folded, key);
      if (const auto same = object.registry.find(folded); same != object.registry.end())
        keep_values(same->second.values, key.values, rest_ == Rest::Stays, key.path);
    }
  }

  // A rule that lists no "sharedVolumes" keeps those that stay volumes.
  void keep_volumes_of_rules() {
    for (Object& rule : wanted_.rules) {
      if (!rule.present || rest_ != Rest::Stays || rule.places.contains("sharedVolumes")) continue;
      rule.member_volumes.clear();
      for (const std::string& name : rule.present->member_volumes)
        if (const Object* const volume = named(wanted_.volumes, name)) rule.member_volumes.push_back(volume->name);
    }
  }

  // A set lists its groups in the order in which they joined, so the file decides only the order of new members.
  void keep_order_of_sets() {
    for (Object& set : wanted_.sets) {
      if (!set.present) continue;
      const Names& old = set.present->members;
      const Names joining = missing_in(old, set.members), leaving = missing_in(set.members, old);
      set.members = missing_in(leaving, old);
      set.members.insert(set.members.end(), joining.begin(), joining.end());
    }
  }

  void keep_state_of_cluster() {
    // A real cluster has its own heartbeat defaults, so keep the current values unless the file sets them.
    if (present_.is_real)
      for (const char* name : {"SameSubnetDelay", "SameSubnetThreshold"})
        if (const Setting* usual = setting_in(present_.common, name))
          wanted_.common.emplace(clus::fold_case(name), *usual);
    // In a real cluster, NodeWeight only reports whether a node votes, so never reset it to its default.
    for (Object& node : wanted_.nodes)
      if (const Setting* weight =
              present_.is_real && node.present ? setting_in(node.present->common, "NodeWeight") : nullptr)
        node.common.emplace(clus::fold_case("NodeWeight"), *weight);
    if (keeps_quorum()) {
      wanted_.witness = present_.witness;
      wanted_.witness_only = present_.witness_only;
      wanted_.folder = present_.folder;
      wanted_.lower_priority_node = present_.lower_priority_node;
    }
    merge_faults(wanted_, present_);
    if (!network_faults_stay(wanted_)) return;
    // A started node stays Down while the network faults that may keep it from joining remain.
    for (Object& node : wanted_.nodes)
      if (node.present && node.present->state == kDown && node.present->service == kStarted) node.state = kDown;
  }

  void fill_interfaces(Object& node) const {
    const Objects listed = std::exchange(node.interfaces, {});
    for (std::size_t i = 0; i < wanted_.networks.size(); ++i) {
      const Object& network = wanted_.networks[i];
      const Object* old =
          node.present && network.present ? named(node.present->interfaces, network.present->name) : nullptr;
      if (present_.is_real ? !old : !network.on_nodes.empty() && !has_name(network.on_nodes, node.name)) continue;
      const bool stays = old && (node.place.line == 0 || network.place.line == 0);
      const Object* given = named(listed, network.name);
      Object link = given ? *given : stays ? *old : Object{Sort::Interface};
      link.name = network.name;
      link.present = old;
      if (old) keep_settings(link, *old);
      if (old && (link.address.empty() || present_.is_real)) link.address = old->address;
      if (link.adapter.empty() || present_.is_real) link.adapter = old ? old->adapter : default_adapter(i);
      node.interfaces.push_back(std::move(link));
    }
  }

  void fill_place(Object& group) const {
    const Object* old = rest_ == Rest::IsOfCreate ? nullptr : group.present;
    if (old && group.sort == Sort::Volume && group.folder.empty()) group.folder = old->folder;
    if (named(wanted_.nodes, group.node) && !stays_down(wanted_, group.node)) return;
    group.node = default_node(wanted_, group);
    if (!old || !named(wanted_.nodes, old->node)) return;
    // A drain can leave a group on a node that is not a possible owner. Leave the group there, unless the file newly
    // allows its default node.
    const bool was_stranded = !can_run_on(present_, *old, old->node) && can_run_on(present_, *old, group.node);
    const bool has_to_leave = !can_run_on(present_, group, old->node) && !was_stranded;
    if (!has_to_leave || !can_run_on(present_, group, group.node) || stays_down(wanted_, group.node))
      group.node = old->node;
  }

  // Checks the references that merging can break: a dependency on a resource that changes groups, and an address on a
  // network that will not exist.
  void check_ties() const {
    const Index index(wanted_);
    walk(wanted_, [&](const Object& object, const Object& group) {
      for (const Names& part : object.needs)
        for (const std::string& name : part) {
          const Object* needed = index.find(Sort::Resource, name);
          if (!needed || &index.container_of(*needed) == &group) continue;
          refuse(needed->place, "cannot leave its group, because \"" + object.name +
                                    "\" depends on it; add that resource to the file, or delete it with --prune");
        }
      if (object.place.line == 0 || !clus::model::is_address_type(object.type)) return;
      const std::string network = text_of(object.own, "Network");
      if (network.empty() || index.find(Sort::Network, network)) return;
      refuse(object.place_of("private").member("Network", setting_in(object.own, "Network")->line),
             '"' + network + "\" is not a known network; expected one of " + joined(index.names(Sort::Network), ", "));
    });
  }

  // Rejects settings that only a real cluster refuses, and that the trial run on a simulated copy would therefore miss.
  void check_for_real_cluster() const {
    const Object* const witness = Index(wanted_).find(Sort::Resource, wanted_.witness);
    if (witness && witness->place.line != 0 && witness->offline)
      refuse(witness->place, "the witness of a real cluster has to be online");
    for (const Objects* owned : {&wanted_.groups, &wanted_.volumes})
      for (const Object& each : *owned)
        if (each.places.contains("node") && !can_run_on(present_, each, each.node))
          refuse(each.place_of("node"), each.node + " is not among the possible owners of all its resources");
  }

  Object& wanted_;
  const Object& present_;
  const Index index_;
  const Rest rest_;
  std::set<const Object*> taken_;  // existing objects that are already matched or kept
};

}  // namespace

void merge(Object& wanted, const Object& present, Rest rest) { Merge(wanted, present, rest).run(); }

bool stays_down(const Object& wanted, std::string_view node) {
  const Object* const found = named(wanted.nodes, node);
  return found && found->state == kDown && found->present && found->present->state == kDown;
}

std::vector<const Object*> left_over(const Object& wanted, const Object& present) {
  std::set<const Object*> taken;
  walk(wanted, [&](const Object& object, const Object&) { taken.insert(object.present); });
  std::vector<const Object*> left;
  walk(present, [&](const Object& object, const Object&) {
    if (!taken.contains(&object)) left.push_back(&object);
  });
  return left;
}

}  // namespace clusctl::file
