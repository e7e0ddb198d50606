#pragma once
// Reads the text of a cluster file. Its form is checked here, and its meaning in checks.hpp.
#include "description.hpp"

namespace clusctl::file {

// Throws the first Mistake.
Object read_description(std::string_view bytes);
Object read_object(Sort sort, std::string_view bytes);  // one part of a file, without its name

}  // namespace clusctl::file
