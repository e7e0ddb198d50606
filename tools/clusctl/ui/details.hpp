#pragma once
// What the page reads only when somebody asks for it.
#include <string>

#include "json.hpp"

namespace clusctl::ui {

// Returns the record of `clusctl KIND show --json`, with "common" and "private": arrays of properties. A group also has
// "graph": records of its first resources, each with "needs", its dependency expression with ids. Failures are thrown.
// Returns null while reading would use up a fault.
Json read_details(const std::string& cluster, const std::string& kind, const std::string& name);

// Returns the values for each option of `fault add` that has some to choose from. What cannot be read is left out.
Json read_choices(const std::string& cluster);

}  // namespace clusctl::ui
