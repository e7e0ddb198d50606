#pragma once
// Paths in the registry, and which keys of a simulated computer they lead to. A path "below HKLM" has no root.
#include "preload/node/computer.hpp"

namespace clus::preload::hive {

inline constexpr std::wstring_view kMachine = L"\\REGISTRY\\MACHINE", kCluster = L"Cluster";

// Removes the leading names `first` from a path. Returns whether it began with them.
bool take(std::wstring_view& path, std::wstring_view first);
// Windows ignores repeated and trailing backslashes.
std::wstring join(std::wstring path, std::wstring_view below);

// Returns the path below HKLM of a system key's subkey, as programs write it: with CurrentControlSet, and without
// WOW6432Node. Nothing: it lies elsewhere. Without a handle, `below` is a full path.
std::optional<std::wstring> path_below_machine(HANDLE key, std::wstring_view below = {});

// Returns the key of the computer's facts at a path below HKLM; nothing if it has none. Throws a Refusal.
std::optional<HiveKey> fact_key(const std::wstring& computer, const std::wstring& path);

std::optional<HiveValue> value_in(const HiveKey& key, std::wstring_view name);

}  // namespace clus::preload::hive
