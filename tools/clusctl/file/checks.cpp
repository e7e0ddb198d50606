#include "checks.hpp"

#include <set>
#include <utility>

#include "base/text.hpp"
#include "defaults.hpp"
#include "format.hpp"
#include "membership.hpp"
#include "model/catalog/names.hpp"
#include "model/catalog/standard_types.hpp"
#include "parsing/suggest.hpp"
#include "possible_owners.hpp"
#include "printing/text.hpp"
#include "registry.hpp"
#include "settings.hpp"
#include "values.hpp"

namespace clusctl::file {
namespace {

std::string in_words(const std::string& name) { return '"' + clus::config::shortened(name) + '"'; }

void resolve(const Index& index, Sort sort, const Place& place, std::string& name) {
  const auto* standard = sort == Sort::Type ? clus::model::find_standard_type(name) : nullptr;
  const Object* found = index.find(sort, name);
  if (standard || found) {
    name = standard ? standard->name : found->name;
    return;
  }
  Names known = index.names(sort);
  if (sort == Sort::Type)
    for (const auto& each : clus::model::standard_types())
      if (!index.find(sort, each.name)) known.emplace_back(each.name);
  const std::string meant = did_you_mean(name, known);
  refuse(place,
         in_words(name) + " is not a known " + noun_of(sort) + " of this file" +
             (sort != Sort::Type ? meant : meant + (meant.empty() ? "; add" : " Otherwise, add") + " it to \"types\""));
}

void resolve_field(const Index& index, const Field& field, Object& object) {
  const Place& place = object.place_of(field.key);
  std::set<std::string> seen;
  const auto resolve_all = [&](Names& names) {
    for (std::string& name : names) {
      resolve(index, *field.of, place, name);
      if (!seen.insert(name).second) refuse(place, in_words(name) + " is named twice");
    }
  };
  if (const auto* text = std::get_if<std::string Object::*>(&field.slot); text && !(object.**text).empty())
    resolve(index, *field.of, place, object.**text);
  if (const auto* names = std::get_if<Names Object::*>(&field.slot)) resolve_all(object.**names);
  if (const auto* needs = std::get_if<Needs Object::*>(&field.slot))
    for (Names& part : object.**needs) resolve_all(part);
}

void check_name(Object& object) {
  if (object.sort == Sort::Cluster || object.sort == Sort::Node) {
    std::string why;
    const auto label = clus::model::check_name(object.name, why);
    if (!label) refuse(object.place_of("name"), in_words(object.name) + " is not a valid computer name: " + why);
    object.name = *label;
  } else if (!clus::model::check_object_name(object.name)) {
    refuse(object.place, "is not a valid name; expected 1 to " + std::to_string(clus::model::kMaxObjectName) +
                             " printable characters");
  }
}

void check_settings(const Object& object, Scope scope, Settings& settings) {
  const Place& place = object.place_of(scope == Scope::Common ? "properties" : "private");
  for (auto& [folded, setting] : std::exchange(settings, {})) {
    const Place at = place.member(setting.name, setting.line);
    if (Rejection objection = judge(object, scope, setting); !objection.what.empty()) refuse(at, objection.what);
    put(settings, std::move(setting));
  }
}

void check_keys(const Object& object) {
  for (const auto& [folded, key] : object.registry) {
    const Place at = object.place_of("registry").member(key.path, key.line);
    const bool has_gap = ('\\' + key.path + '\\').find("\\\\") != std::string::npos;
    if (has_gap || clus::has_controls(key.path))
      refuse(at, "is not a key path; expected names separated by backslashes, written as \\\\");
    if (is_parameters(key.path)) refuse(at, "holds the private properties; set them under \"private\"");
    if (object.sort == Sort::Cluster && is_holder(key.path.substr(0, key.path.find('\\'))))
      refuse(at, "belongs to the cluster; set an object's keys under that object's \"registry\"");
  }
}

void check_interface(const Index& index, Object& object, const Object& node) {
  resolve(index, Sort::Network, object.place, object.name);
  const Object& network = *index.find(Sort::Network, object.name);
  if (!network.on_nodes.empty() && !has_name(network.on_nodes, node.name))
    refuse(object.place, node.name + " is not among the \"nodes\" of network " + in_words(network.name));
  const auto address = clus::parse_ip(object.address);
  const clus::model::Subnet subnet = *parse_subnet(network.subnet);
  if (address && (!subnet.contains(*address) || clus::why_no_host(*address, subnet.prefix)))
    refuse(object.place_of("address"), object.address + " is not a host address in subnet " + network.subnet);
  if (!object.adapter.empty() && !clus::model::check_object_name(node.name + " - " + object.adapter))
    refuse(object.place_of("adapter"), "is too long, or has non-printable characters");
}

void check_resource(const Index& index, const Object& resource, const Object& group) {
  for (const Names& part : resource.needs)
    for (const std::string& name : part)
      if (&index.container_of(*index.find(Sort::Resource, name)) != &group)
        refuse(resource.place_of("needs"),
               in_words(name) + " is in another group; dependencies must be in the same group");
  if (resource.core && group.type != kCoreType)
    refuse(resource.place_of("core"), "only a resource of the core group, Cluster Group, can be a core resource");
  if (!resource.drive.empty() && resource.type != kDiskType)
    refuse(resource.place_of("drive"), "only a Physical Disk has a drive");
  if (!resource.drive.empty() && !has_disk_id(resource))
    refuse(resource.place_of("drive"), "a disk with a drive needs the private property DiskSignature or DiskIdGuid");
}

void check_core_names(const Object& cluster, const Object& group) {
  bool has_one = false;
  for (const Object& each : group.resources) {
    if (!each.core || !clus::model::is_name_type(each.type)) continue;
    if (std::exchange(has_one, true)) refuse(each.place_of("core"), "another core resource is the name of the cluster");
    const Setting* name = setting_in(each.own, "Name");
    if (name && name->line != 0 && text_of(each.own, "Name") != clus::model::netbios_name(cluster.name))
      refuse(each.place_of("private").member("Name", name->line), "follows from the name of the cluster; leave it out");
  }
}

void check_quorum(const Index& index, Object& cluster) {
  if (cluster.witness.empty()) {
    if (cluster.witness_only || !cluster.folder.empty())
      refuse(cluster.place_of("quorum"), "lacks the key \"witness\"");
    return;
  }
  const Object& witness = *index.find(Sort::Resource, cluster.witness);
  if (index.container_of(witness).type != kCoreType)
    refuse(cluster.place_of("witness"), "a witness has to be in the core group, Cluster Group");
  if (witness.core) refuse(witness.place_of("core"), "a witness is always a core resource; leave it out");
  if (!cluster.folder.starts_with('\\')) cluster.folder.insert(0, 1, '\\');
  if (witness.type != kDiskType && cluster.places.contains("folder"))
    refuse(cluster.place_of("folder"), "only a Physical Disk has a folder");
}

void check_owner(const Object& cluster, const Object& group) {
  if (!group.node.empty() && !can_be_on(cluster, group, group.node))
    refuse(group.place_of("node"), group.node + " is not among the possible owners of all its resources");
}

// Checks that names are valid and unique and that references resolve, and spells each reference like its target.
void check_references(Object& cluster) {
  const Index index(cluster);
  walk(cluster, [&](Object& object, Object& container) {
    const Object* first = object.sort == Sort::Interface ? named(container.interfaces, object.name)
                                                         : index.find(object.sort, object.name);
    if (first != &object)
      refuse(object.place, std::string("another ") + noun_of(first->sort) + " is called " + in_words(first->name) +
                               (first->place.line != 0 ? ", on line " + std::to_string(first->place.line) : ""));
    check_name(object);
    each_own_field(object.sort, [&](const Field& field) {
      if (field.of) resolve_field(index, field, object);
    });
    if (object.sort == Sort::Interface) check_interface(index, object, container);
    if (object.sort == Sort::Resource) check_resource(index, object, container);
    if (object.sort == Sort::Volume && !has_disk_id(object))
      refuse(object.place, "a Cluster Shared Volume needs the private property DiskSignature or DiskIdGuid");
    for (const std::string& name : object.member_volumes)
      if (index.find(Sort::Volume, name)->sort != Sort::Volume)
        refuse(object.place_of("sharedVolumes"), in_words(name) + " is not a Cluster Shared Volume");
    check_core_names(cluster, object);
  });
}

}  // namespace

bool has_disk_id(const Object& disk) {
  return !text_of(disk.own, "DiskIdGuid").empty() || number_of(disk.own, "DiskSignature") != 0;
}

void check_file(Object& cluster) {
  walk(cluster, [](Object& object, Object&) {
    check_name(object);
    check_keys(object);
  });
  fill_plain_defaults(cluster);
  check_references(cluster);
  check_quorum(Index(cluster), cluster);
  check_membership(cluster);
  walk(cluster, [&](Object& object, Object&) {
    check_settings(object, Scope::Common, object.common);
    check_settings(object, Scope::Private, object.own);
    check_owner(cluster, object);
  });
}

}  // namespace clusctl::file
