// Implements `clusctl schema`, which prints the JSON schema of cluster files for editors.
#include <cstdio>
#include <utility>

#include "actions.hpp"
#include "base/visit.hpp"
#include "base/windows_release.hpp"
#include "fault_entries.hpp"
#include "format.hpp"
#include "values.hpp"

namespace clusctl::file {
namespace {

JsonObject members_of(std::string_view json) { return std::get<JsonObject>(parse_json(json).data); }

JsonValue reference(const char* definition) {
  return {JsonObject{{"$ref", json_text(std::string("#/definitions/") + definition)}}};
}

JsonObject map_of(JsonValue part) { return {{"type", json_text("object")}, {"additionalProperties", std::move(part)}}; }

JsonObject schema_of_text(const Syntax* syntax) {
  JsonObject schema = members_of(R"({"type": "string", "minLength": 1})");
  if (!syntax) return schema;
  JsonObject forms;
  if (syntax->choices) forms.push_back({"enum", json_texts(syntax->choices())});
  if (syntax->pattern) forms.push_back({"pattern", json_text(syntax->pattern)});
  if (forms.size() == 1)
    schema.push_back(forms[0]);
  else
    schema.push_back({"anyOf", {JsonArray{{JsonObject{forms[0]}}, {JsonObject{forms[1]}}}}});
  return schema;
}

// Returns the schema of a string field that also accepts a Windows Server release, as 2022 or "2022".
JsonObject schema_with_releases(const Syntax* syntax) {
  JsonArray releases;
  for (const clus::WindowsRelease& each : clus::kWindowsReleases)
    if (each.is_offered) releases.insert(releases.end(), {parse_json(each.name), json_text(std::string(each.name))});
  return {{"anyOf", {JsonArray{{schema_of_text(syntax)}, {JsonObject{{"enum", {std::move(releases)}}}}}}}};
}

JsonObject schema_of(Sort sort);

JsonObject schema_of(const Field& field) {
  return std::visit(
      clus::overloaded{
          [&](std::string Object::*) {
            return takes_numbers(field) ? schema_with_releases(field.syntax) : schema_of_text(field.syntax);
          },
          [](bool Object::*) { return members_of(R"({"type": "boolean"})"); },
          [](std::optional<bool> Object::*) { return members_of(R"({"type": "boolean"})"); },
          [](std::uint32_t Object::*) { return members_of(R"({"type": "integer", "minimum": 0})"); },
          [&](Names Object::*) {
            return members_of(takes_numbers(field) ? R"({"type": "array", "items": {"type": ["string", "integer"]}})"
                                                   : R"({"type": "array", "items": {"type": "string"}})");
          },
          [](Needs Object::*) {
            return members_of(
                R"({"type": "array", "items": {"type": ["string", "array"], "minItems": 1, "items": {"type": "string"}}})");
          },
          [](Settings Object::*) {
            return JsonObject{{"allOf", {JsonArray{reference("values")}}}};
          },
          [](Keys Object::*) { return map_of(reference("values")); },
          [](FaultEntries Object::*) {
            return JsonObject{{"type", json_text("array")}, {"items", schema_of_fault()}};
          },
          [&](Objects Object::*) {
            JsonObject schema = map_of({schema_of(*field.of)});
            if (field.is_required) schema.push_back({"minProperties", json_number(1)});
            return schema;
          },
          [&](Section) { return schema_of(*field.of); },
      },
      field.slot);
}

JsonObject schema_of(Sort sort) {
  JsonObject members = sort == Sort::Cluster ? members_of(R"({"$schema": {"type": "string"}})") : JsonObject();
  Names required;
  for (const Field& field : fields_of(sort)) {
    JsonObject schema = schema_of(field);
    schema.insert(schema.begin(), {"description", json_text(field.explanation)});
    members.push_back({field.key, {std::move(schema)}});
    if (field.is_required) required.emplace_back(field.key);
  }
  JsonObject schema = map_of({false});
  if (sort == Sort::Cluster) {
    JsonArray forms{{JsonObject{{"required", json_texts(std::exchange(required, {}))}}}};
    Names alone{"$schema"};
    for (const Field& field : fields_of(sort))
      if (is_outside_cluster(field.key)) alone.emplace_back(field.key);
    forms.push_back(
        {JsonObject{{"minProperties", json_number(1)}, {"propertyNames", {JsonObject{{"enum", json_texts(alone)}}}}}});
    schema.push_back({"anyOf", {std::move(forms)}});
  }
  if (!required.empty()) schema.push_back({"required", json_texts(required)});
  schema.push_back({"properties", {std::move(members)}});
  return schema;
}

}  // namespace

int print_schema(const Call& /*call*/) {
  JsonObject schema = members_of(R"({"$schema": "http://json-schema.org/draft-07/schema#",
    "title": "A failover cluster, for clusctl apply", "$comment": "Written by clusctl schema.",
    "allowComments": true, "allowTrailingCommas": true})");
  for (JsonMember& each : schema_of(Sort::Cluster)) schema.push_back(std::move(each));
  schema.push_back({"definitions", {JsonObject{{"values", schema_of_settings()}}}});
  std::fputs(in_lines({std::move(schema)}).c_str(), stdout);
  return kDone;
}

}  // namespace clusctl::file
