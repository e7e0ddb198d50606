#pragma once
// Writes a description as JSON.
#include "format.hpp"
#include "json_tree.hpp"

namespace clusctl::file {

// Returns nothing for a member that is empty or false.
std::optional<JsonValue> json_of(const Field& field, const Object& object);

// Returns whether the file would have no member of the object.
bool is_blank(const Object& object);

std::string write_description(const Object& object);

}  // namespace clusctl::file
