#pragma once
// What the rest of clusctl uses of cluster files.
#include <cstdint>
#include <string>
#include <vector>

#include "../command.hpp"

namespace clusctl::file {

// Adds the commands of this folder, each behind the others that begin with its word.
void add_commands(std::vector<Command>& all);

// Makes the cluster of a file in a state folder that is new, and prints only warnings. An empty name: that of the file.
void apply_in_new_folder(const std::string& path, const std::string& name, bool has_windows_defaults);

// Returns the CLUSGROUP_TYPE of the option --type. Throws WrongUsage.
std::uint32_t group_type_asked_for(const Call& call);
Option group_type_option();

}  // namespace clusctl::file
