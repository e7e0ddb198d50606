#include "writer.hpp"

#include <utility>

#include "base/visit.hpp"
#include "fault_entries.hpp"
#include "values.hpp"

namespace clusctl::file {
namespace {

using Written = std::optional<JsonValue>;

template <class Parts>
Written unless_empty(Parts parts) {
  return parts.empty() ? Written() : JsonValue{std::move(parts)};
}

JsonObject write_settings(const Settings& settings) {
  JsonObject members;
  for (const auto& [folded, setting] : settings) members.push_back({setting.name, json_of(setting)});
  return members;
}

JsonObject write_fields(Sort sort, const Object& object) {
  JsonObject members;
  for (const Field& field : fields_of(sort))
    if (Written value = json_of(field, object)) members.push_back({field.key, *std::move(value)});
  return members;
}

}  // namespace

Written json_of(const Field& field, const Object& object) {
  return std::visit(
      clus::overloaded{
          [&](std::string Object::*slot) { return unless_empty(object.*slot); },
          [&](bool Object::*slot) { return object.*slot ? JsonValue{true} : Written(); },
          [&](std::optional<bool> Object::*slot) { return object.*slot ? JsonValue{*(object.*slot)} : Written(); },
          [&](std::uint32_t Object::*slot) { return object.*slot != 0 ? json_number(object.*slot) : Written(); },
          [&](Names Object::*slot) {
            // Write an explicitly empty "disks" list, because omitting it means the default disks.
            const bool is_explicit = slot == &Object::disks && object.places.contains(field.key);
            return (object.*slot).empty() && !is_explicit ? Written() : json_texts(object.*slot);
          },
          [&](Needs Object::*slot) {
            JsonArray parts;
            for (const Names& part : object.*slot)
              parts.push_back(part.size() == 1 ? json_text(part[0]) : json_texts(part));
            return unless_empty(std::move(parts));
          },
          [&](Settings Object::*slot) { return unless_empty(write_settings(object.*slot)); },
          [&](Keys Object::*slot) {
            JsonObject keys;
            for (const auto& [folded, key] : object.*slot) keys.push_back({key.path, {write_settings(key.values)}});
            return unless_empty(std::move(keys));
          },
          [&](FaultEntries Object::*slot) {
            JsonArray faults;
            for (const FaultEntry& each : object.*slot) faults.push_back(json_of(each));
            return unless_empty(std::move(faults));
          },
          [&](Objects Object::*slot) {
            JsonObject parts;
            for (const Object& each : object.*slot) parts.push_back({each.name, {write_fields(each.sort, each)}});
            return unless_empty(std::move(parts));
          },
          [&](Section) { return unless_empty(write_fields(*field.of, object)); },
      },
      field.slot);
}

bool is_blank(const Object& object) { return write_fields(object.sort, object).empty(); }

std::string write_description(const Object& object) { return in_lines({write_fields(object.sort, object)}); }

}  // namespace clusctl::file
