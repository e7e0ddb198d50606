#pragma once
// Defines the cluster file format as tables of fields, which drive reading, writing, comparing and the JSON schema.
#include <optional>
#include <span>
#include <variant>

#include "description.hpp"
#include "model/catalog/subnet.hpp"

namespace clusctl::file {

// The allowed form of a string value, such as a subnet or a node state.
struct Syntax {
  const char* expected = nullptr;
  const char* pattern = nullptr;  // regular expression for the JSON schema; null if only `choices` are allowed

  // Returns the canonical form of a string, or nullopt if the string is invalid.
  std::optional<std::string> (*canonical)(const std::string&) = nullptr;
  Names (*choices)() = nullptr;
};

// Marks a field, such as "quorum", that is a nested object in the file but whose members are stored in the parent
// Object.
struct Section {};

using Slot = std::variant<std::string Object::*, bool Object::*, std::optional<bool> Object::*, std::uint32_t Object::*,
                          Names Object::*, Needs Object::*, Settings Object::*, Keys Object::*, FaultEntries Object::*,
                          Objects Object::*, Section>;

struct Field {
  const char* key;
  Slot slot;
  const char* explanation;
  std::optional<Sort> of = {};  // the sort of the field's children, or of the objects that its names refer to
  const Syntax* syntax = nullptr;
  bool is_required = false;
};

// Returns the fields of one sort of object, in the order in which they are written.
std::span<const Field> fields_of(Sort sort);

// Returns whether a top-level key is about computers or their accounts. A file with only such keys needs no "name" or
// "nodes".
bool is_outside_cluster(std::string_view key);

// Visits the fields of one sort of object, including those in a Section. Skips lists of child objects, and keys for
// which is_outside_cluster() holds.
void each_own_field(Sort sort, const std::function<void(const Field&)>& visit);

// Both overloads return the canonical form of a string value, and throw a Mistake if it is invalid.
std::string canonical_text(const Syntax& syntax, const std::string& text, const Place& place);
std::string canonical_text(Sort sort, std::string_view key, const std::string& text);

// Convert between CLUSGROUP_TYPE or CLUS_AFFINITY_RULE_TYPE values and their names in a file. A value without a name is
// written in decimal.
std::string group_type_word(std::uint32_t number);
std::uint32_t group_type_number(const std::string& word);
Names group_type_words();
std::string rule_type_word(std::uint32_t number);
std::uint32_t rule_type_number(const std::string& word);
Names rule_type_words();

using clus::model::parse_subnet;

// The properties that make up a node's Windows version.
inline constexpr const char* kVersionParts[] = {"MajorVersion", "MinorVersion", "BuildNumber"};
// Splits a version such as "10.0.17763" into its three numbers. Returns an empty vector if it is malformed.
std::vector<std::uint32_t> parse_version(const std::string& text);

// Returns whether a field accepts JSON numbers as well as strings, for a release such as 2022 or a disk signature.
bool takes_numbers(const Field& field);

}  // namespace clusctl::file
