#pragma once
// Reads and writes the keys that programs keep in the cluster registry. Failures are thrown.
#include "../objects.hpp"
#include "description.hpp"

namespace clusctl::file {

using OpenKey = clus::client::RegistryKey;

// Return whether a key has the private properties of its object, and whether one below the root is the cluster's own.
bool is_parameters(std::string_view path);
bool is_holder(std::string_view name);

Settings read_values(HKEY key);

// Returns the names of the keys below that of an object, but for those of the cluster itself.
Names keys_of_programs(HKEY key, Sort sort);

// Adds a key and all below it, under `path`. Of Parameters only the subkeys count.
void read_tree(HKEY above, const std::string& name, const std::string& path, Keys& keys);

OpenKey open_key(HKEY key, const std::string& path, REGSAM access);
OpenKey create_key(HKEY key, const std::string& path);
void write_value(HKEY key, const Setting& value);
void write_key(HKEY key, const Key& wanted, const Key* present);

// Deletes a key with all below it.
void delete_key(HKEY key, const std::string& path);

}  // namespace clusctl::file
