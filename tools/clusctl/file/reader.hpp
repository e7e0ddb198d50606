#pragma once
// Parses a cluster file and checks its structure. checks.hpp validates the contents.
#include "description.hpp"

namespace clusctl::file {

// Parses a whole cluster file. Throws a Mistake for the first error.
Object read_description(std::string_view bytes);
// Parses the JSON of one object, such as a computer. The caller sets its name.
Object read_object(Sort sort, std::string_view bytes);

}  // namespace clusctl::file
