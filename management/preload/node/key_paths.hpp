#pragma once
// Parses registry paths, and finds the simulated keys at those paths. A path "below HKLM" omits the root key.
#include "preload/node/computer.hpp"

namespace clus::preload::hive {

inline constexpr std::wstring_view kMachine = L"\\REGISTRY\\MACHINE", kCluster = L"Cluster";

// If `path` is the registry key `first` or lies below it, ignoring case, removes that prefix and returns true.
bool take(std::wstring_view& path, std::wstring_view first);
// Appends `below` to a registry path. Drops repeated and trailing backslashes, which Windows ignores.
std::wstring join(std::wstring path, std::wstring_view below);

// Returns the path below HKLM of the subkey `below` of the real key `key`, or nothing if the subkey is outside HKLM.
// The result has CurrentControlSet and no WOW6432Node, as programs write it. If `key` is null, `below` is a full path.
std::optional<std::wstring> path_below_machine(HANDLE key, std::wstring_view below = {});

// Returns the simulated key at `path` below HKLM, built from Computers::fact_keys(), or nothing. Throws a Refusal.
std::optional<HiveKey> fact_key(const std::wstring& computer, const std::wstring& path);

std::optional<HiveValue> value_in(const HiveKey& key, std::wstring_view name);

}  // namespace clus::preload::hive
