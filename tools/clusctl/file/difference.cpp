#include "difference.hpp"

#include <algorithm>
#include <type_traits>

#include "base/text.hpp"
#include "clusapi.h"
#include "fault_entries.hpp"
#include "merge.hpp"
#include "values.hpp"
#include "writer.hpp"

namespace clusctl::file {
namespace {

using Action = Change::Action;

std::string shown(const std::optional<JsonValue>& value) {
  return value ? clus::config::shortened(in_one_line(*value), 200) : "default";
}

bool differs_in(const Field& field, const Object& wanted, const Object& present) {
  const bool is_same = std::visit(
      [&](auto slot) {
        if constexpr (std::is_same_v<decltype(slot), Section> || std::is_same_v<decltype(slot), Objects Object::*>)
          return true;
        else
          return wanted.*slot == present.*slot;
      },
      field.slot);
  if (is_same || !field.of) return !is_same;
  const auto names_of = [&](const Object& object) { return in_one_line(json_of(field, object).value_or(JsonValue{})); };
  return !clus::same_folded(names_of(wanted), names_of(present));
}

// Calls `visit(wanted entry, present entry)` for each key at which the two maps differ. A missing entry is null.
template <class Map, class Visit>
void each_differing(const Map& wanted, const Map& present, Visit visit) {
  for (const auto& [folded, entry] : wanted) {
    const auto old = present.find(folded);
    if (old == present.end() || old->second != entry) visit(&entry, old == present.end() ? nullptr : &old->second);
  }
  for (const auto& [folded, old] : present)
    if (!wanted.contains(folded)) visit(nullptr, &old);
}

void compare_settings(const std::string& path, const Settings& wanted, const Settings& present, Names& details) {
  each_differing(wanted, present, [&](const Setting* now, const Setting* old) {
    const auto side = [&](const Setting* setting) {
      return !setting ? shown({}) : is_secret(*setting, path) ? "a secret" : shown(json_of(*setting));
    };
    details.push_back(path + '.' + (now ? now : old)->name + ": " + side(old) + " -> " + side(now));
  });
}

void compare_field(const Field& field, const Object& wanted, const Object& present, Names& details) {
  if (!differs_in(field, wanted, present) || std::holds_alternative<FaultEntries Object::*>(field.slot)) return;
  if (const auto* settings = std::get_if<Settings Object::*>(&field.slot))
    return compare_settings(field.key, wanted.**settings, present.**settings, details);
  if (!std::holds_alternative<Keys Object::*>(field.slot)) {
    details.push_back(field.key + (": " + shown(json_of(field, present))) + " -> " + shown(json_of(field, wanted)));
    return;
  }
  each_differing(wanted.registry, present.registry, [&](const Key* now, const Key* old) {
    const std::string path = field.key + ('.' + (now ? now : old)->path);
    if (now && old) return compare_settings(path, now->values, old->values, details);
    details.push_back(path + (now ? ": new key" : ": deleted"));
  });
}

void compare_faults(const FaultEntries& wanted, const FaultEntries& present, std::vector<Change>& changes) {
  if (wanted == present) return;
  const std::size_t before = changes.size();
  const auto add_missing = [&](Action action, const FaultEntries& these, const FaultEntries& others) {
    for (const FaultEntry& each : these)
      if (std::find(others.begin(), others.end(), each) == others.end())
        changes.push_back({action, "fault", each.fault.name, in_one_line(json_of(each))});
  };
  add_missing(Action::Remove, present, wanted);
  add_missing(Action::Add, wanted, present);
  const auto is_renumbered = [&](const FaultEntry& each) {
    return each.fault.number == 0 && std::ranges::count(present, each) != 0;
  };
  if (changes.size() == before || std::ranges::any_of(wanted, is_renumbered))
    changes.push_back({Action::Change, "fault", "*", "their order or number"});
}

}  // namespace

bool differs(const Object& object, std::string_view key) {
  const Object none;
  bool found = false;
  each_own_field(object.sort, [&](const Field& field) {
    found = found || (field.key == key && differs_in(field, object, object.present ? *object.present : none));
  });
  return found;
}

bool differs(const Object& object) {
  bool found = !object.present || object.present->sort != object.sort;
  each_own_field(object.sort, [&](const Field& field) { found = found || differs_in(field, object, *object.present); });
  return found;
}

std::vector<Setting> settings_to_send(const Settings& wanted, const Settings& present) {
  std::vector<Setting> settings;
  for (const auto& [folded, setting] : wanted)
    if (const Setting* old = setting_in(present, folded); !old || *old != setting) settings.push_back(setting);
  for (const auto& [folded, old] : present)
    if (!wanted.contains(folded)) settings.push_back({old.name, REG_BINARY});
  return settings;
}

std::vector<Change> changes_to(const Object& wanted) {
  std::vector<Change> changes;
  const Object none;
  const Object& present = wanted.present ? *wanted.present : none;
  const Index before(present);
  if (wanted.present)
    for (const Object* gone : left_over(wanted, present))
      if (gone->sort != Sort::Interface) changes.push_back({Action::Remove, noun_of(gone->sort), gone->name, {}});
  walk(wanted, [&](const Object& object, const Object& container) {
    const bool is_interface = object.sort == Sort::Interface;
    const std::string name = is_interface ? container.name + " on " + object.name : object.name;
    const Object* old = object.present;
    if (!old) return changes.push_back({Action::Add, noun_of(object.sort), name, {}});
    Names details;
    if (!is_interface && !clus::same_folded(old->name, object.name)) details.push_back("renamed from " + old->name);
    if (old->sort != object.sort)
      details.push_back(std::string("was a ") + noun_of(old->sort));
    else if (object.sort == Sort::Resource && &before.container_of(*old) != container.present)
      details.push_back("group: " + before.container_of(*old).name + " -> " + container.name);
    each_own_field(object.sort, [&](const Field& field) { compare_field(field, object, *old, details); });
    for (const std::string& detail : details) changes.push_back({Action::Change, noun_of(object.sort), name, detail});
  });
  compare_faults(wanted.faults, present.faults, changes);
  return changes;
}

}  // namespace clusctl::file
