#pragma once
// The one description of the file's format. The reader, the writer, the schema and the list of differences follow it.
#include <optional>
#include <span>
#include <variant>

#include "description.hpp"
#include "model/state/addresses/subnet.hpp"

namespace clusctl::file {

// What a text has to look like.
struct Syntax {
  const char* expected = nullptr;
  const char* pattern = nullptr;  // for the schema; null: it is one of the choices
  std::optional<std::string> (*canonical)(const std::string&) = nullptr;  // nothing: it is no such text
  Names (*choices)() = nullptr;
};

// Members that the file has in an object of their own.
struct Section {};

using Slot = std::variant<std::string Object::*, bool Object::*, std::optional<bool> Object::*, std::uint32_t Object::*,
                          Names Object::*, Needs Object::*, Settings Object::*, Keys Object::*, FaultEntries Object::*,
                          Objects Object::*, Section>;

struct Field {
  const char* key;
  Slot slot;
  const char* explanation;
  std::optional<Sort> of = {};  // what it contains, or else what its names refer to
  const Syntax* syntax = nullptr;
  bool is_required = false;
};

// In the order of the file.
std::span<const Field> fields_of(Sort sort);

// Returns whether a key of the top level needs no cluster. A file that has only such keys needs no others.
bool is_outside_cluster(std::string_view key);

// Visits the fields that tell of the object itself: also those of its sections, and not what it contains.
void each_own_field(Sort sort, const std::function<void(const Field&)>& visit);

// Return the canonical form of a member's text. They refuse a text of another form.
std::string canonical_text(const Syntax& syntax, const std::string& text, const Place& place);
std::string canonical_text(Sort sort, std::string_view key, const std::string& text);

// The words of the file for CLUSGROUP_TYPE and CLUS_AFFINITY_RULE_TYPE. A number without a word is given in digits.
std::string group_type_word(std::uint32_t number);
std::uint32_t group_type_number(const std::string& word);
Names group_type_words();
std::string rule_type_word(std::uint32_t number);
std::uint32_t rule_type_number(const std::string& word);
Names rule_type_words();

using clus::model::parse_subnet;

// The properties of a node that its version is made of.
inline constexpr const char* kVersionParts[] = {"MajorVersion", "MinorVersion", "BuildNumber"};
std::vector<std::uint32_t> parse_version(const std::string& text);  // empty: it is none

// Returns whether its values can also be JSON numbers, as in the configuration: a release or a disk signature.
bool takes_numbers(const Field& field);

}  // namespace clusctl::file
