#pragma once
// Reads or writes a whole cluster file. Errors are thrown.
#include <string>

namespace clusctl::file {

// Returns a file's contents. The path "-" means standard input.
std::string read_file(const std::string& path);

// Writes a file that only its owner can read. An existing regular file is replaced only after the whole text is written.
void write_private_file(const std::string& path, const std::string& text);

}  // namespace clusctl::file
