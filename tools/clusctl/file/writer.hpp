#pragma once
// Writes a cluster's configuration as the JSON of a cluster file.
#include "format.hpp"
#include "json_tree.hpp"

namespace clusctl::file {

// Returns a field's value as JSON, or nullopt if the file omits the field because it is unset or empty.
std::optional<JsonValue> json_of(const Field& field, const Object& object);

// Returns whether the object would be written as an empty JSON object.
bool is_blank(const Object& object);

std::string write_description(const Object& object);

}  // namespace clusctl::file
