#include "description.hpp"

#include <algorithm>
#include <utility>

#include "base/text.hpp"
#include "faults/words.hpp"
#include "model/catalog/names.hpp"

namespace clusctl::file {
namespace {

constexpr Objects Object::*kContents[] = {&Object::networks, &Object::nodes,  &Object::interfaces,
                                          &Object::types,    &Object::groups, &Object::resources,
                                          &Object::volumes,  &Object::sets,   &Object::rules};

template <class AnyObject, class Visit>
void walk_from(AnyObject& object, AnyObject& container, const Visit& visit) {
  visit(object, container);
  for (const auto contents : kContents)
    for (auto& each : object.*contents) walk_from(each, object, visit);
}

Sort sharing_names_with(Sort sort) { return sort == Sort::Volume ? Sort::Resource : sort; }

}  // namespace

const char* noun_of(Sort sort) {
  constexpr const char* kNouns[] = {"cluster", "node",     "interface",     "network",   "type",
                                    "group",   "resource", "shared volume", "group set", "affinity rule",
                                    "quorum",  "computer", "adapter"};
  return kNouns[static_cast<std::size_t>(sort)];
}

Place Place::member(std::string_view key, std::size_t its_line) const {
  return {its_line, clus::config::member_path(path, key)};
}

void refuse(const Place& place, std::string what) { throw Mistake{place.line, place.path, std::move(what)}; }

const Setting* setting_in(const Settings& settings, std::string_view name) {
  const auto found = settings.find(clus::fold_case(name));
  return found == settings.end() ? nullptr : &found->second;
}

void put(Settings& settings, Setting setting) {
  std::string folded = clus::fold_case(setting.name);
  settings.insert_or_assign(std::move(folded), std::move(setting));
}

bool FaultEntry::operator==(const FaultEntry& other) const {
  return clus::same_folded(clus::faults::describe(fault), clus::faults::describe(other.fault));
}

const Place& Object::place_of(std::string_view key) const {
  const auto found = places.find(key);
  return found == places.end() ? place : found->second;
}

void walk(Object& object, const std::function<void(Object&, Object&)>& visit) { walk_from(object, object, visit); }

void walk(const Object& object, const std::function<void(const Object&, const Object&)>& visit) {
  walk_from(object, object, visit);
}

const Object* named(const Objects& objects, std::string_view name) {
  for (const Object& each : objects)
    if (clus::same_folded(each.name, name)) return &each;
  return nullptr;
}

const Object* group_of_type(const Object& cluster, std::string_view type) {
  for (const Object& each : cluster.groups)
    if (each.type == type) return &each;
  return nullptr;
}

std::span<const Object> resources_in(const Object& group) {
  return group.sort == Sort::Volume ? std::span(&group, 1) : std::span(group.resources);
}

bool has_name(const Names& names, std::string_view name) {
  return std::any_of(names.begin(), names.end(), [&](const auto& each) { return clus::same_folded(each, name); });
}

void sort_by_name(Objects& objects) { clus::model::sort_by_name(objects); }

Index::Index(const Object& cluster) {
  walk(cluster, [&](const Object& object, const Object& container) {
    objects_[sharing_names_with(object.sort)].emplace(clus::fold_case(object.name), &object);
    containers_.emplace(&object, &container);
  });
}

const Object* Index::find(Sort sort, std::string_view name) const {
  const auto all = objects_.find(sharing_names_with(sort));
  if (all == objects_.end()) return nullptr;
  const auto found = all->second.find(clus::fold_case(name));
  return found == all->second.end() ? nullptr : found->second;
}

Names Index::names(Sort sort) const {
  Names found;
  if (const auto all = objects_.find(sharing_names_with(sort)); all != objects_.end())
    for (const auto& [folded, object] : all->second) found.push_back(object->name);
  return found;
}

}  // namespace clusctl::file
