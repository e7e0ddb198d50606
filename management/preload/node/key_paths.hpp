#pragma once
// Parses registry paths, and finds the simulated keys at those paths. A path "below HKLM" omits the root key.
#include "preload/node/computer.hpp"

namespace clus::preload::hive {

inline constexpr std::wstring_view kMachine = L"\\REGISTRY\\MACHINE", kCluster = L"Cluster";

// If `path` is the registry key `first` or lies below it, ignoring case, removes that prefix and returns true.
bool take(std::wstring_view& path, std::wstring_view first);
// Appends `below` to a registry path. Drops repeated and trailing backslashes, which Windows ignores.
std::wstring join(std::wstring path, std::wstring_view below);

// Returns the kernel's path of the subkey `below` of the open key `key`, or nothing if `key` has a very long path.
std::optional<std::wstring> full_path_of(HANDLE key, std::wstring_view below);

// Returns the path, relative to HKLM, of the subkey `below` of the open key `key`. Returns nothing if it is outside
// HKLM, or `key` has a very long path. Drops WOW6432Node, and turns ControlSet00N into CurrentControlSet. If `key` is
// null, `below` is a full path.
std::optional<std::wstring> path_below_machine(HANDLE key, std::wstring_view below = {});

// Returns a simulated key outside HKLM\Cluster, such as that of the computer's name, by its `path` below HKLM. Returns
// nothing if there is no such key, and throws a Refusal if the query fails.
std::optional<HiveKey> fact_key(const std::wstring& computer, const std::wstring& path);

std::optional<HiveValue> value_in(const HiveKey& key, std::wstring_view name);

}  // namespace clus::preload::hive
