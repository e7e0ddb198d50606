#pragma once
// Reads or writes a whole cluster file. Errors are thrown.
#include <string>

namespace clusctl::file {

// Returns a file's contents. The path "-" means standard input.
std::string read_file(const std::string& path);

// Writes a file. An existing regular file is replaced only after the whole text is written. Outside Windows,
// `is_private` restricts access to the owner.
void write_file(const std::string& path, const std::string& text, bool is_private);

}  // namespace clusctl::file
