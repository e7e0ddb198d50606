#pragma once
// Reads and writes a cluster file as a whole. Failures are thrown.
#include <string>

namespace clusctl::file {

// The path "-" is the standard input.
std::string read_file(const std::string& path);

// A file that is there stays as it is unless all can be written. One that is private is for its owner alone.
void write_file(const std::string& path, const std::string& text, bool is_private);

}  // namespace clusctl::file
