#pragma once
// Values of a description that are valid, but probably not what their author wants.
#include "description.hpp"

namespace clusctl::file {

// Returns the values in which JSON seems to have read a backslash of a Windows path as an escape, as in "C:\temp".
std::vector<Place> places_of_pasted_paths(const Object& cluster);

// Returns a sentence for each value that looks like a command line with a password which is_secret() cannot be sure of.
Names possible_passwords(const Object& cluster);

// Returns a warning for each private property whose name is nearly that of a known one.
std::vector<std::pair<Place, std::string>> misspelled_properties(const Object& cluster);

}  // namespace clusctl::file
